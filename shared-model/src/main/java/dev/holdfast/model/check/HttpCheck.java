package dev.holdfast.model.check;

import static dev.holdfast.model.traffic.HashKey.TOKEN;
import static dev.holdfast.model.traffic.HashKey.TOKEN_MESSAGE;
import static java.util.Objects.requireNonNullElse;

import dev.holdfast.model.secret.Secret;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Pattern;
import jakarta.validation.constraints.Size;
import java.util.Map;
import java.util.Optional;

/**
 * Additional request settings and response assertions for an HTTP or HTTPS check. Only the first 64 KiB of the body are
 * inspected.
 *
 * @param method request method. Defaults to {@code GET}.
 * @param headers request headers, which may include {@code Host}. The values are shown as {@code ***}. Defaults to
 *     none.
 * @param expectedHeaders required response headers and their values. Defaults to none.
 * @param expectedText text required in the first 64 KiB of the body, after gzip or deflate is decoded. Defaults to none.
 * @param expectedPattern RE2 expression that must match in the first 64 KiB of the body. Defaults to none.
 * @param expectedJson required values in the body, by the JSONPath of a single value. Numbers and booleans are compared
 *     as text. Defaults to none.
 */
public record HttpCheck(
        Method method,

        @Size(max = 20)
        Map<
                        @Size(max = 100) @Pattern(regexp = TOKEN, message = TOKEN_MESSAGE) String,
                        @NotNull @Size(max = 4096) @Pattern(regexp = HEADER_VALUE, message = HEADER_VALUE_MESSAGE)
                        Secret>
                headers,

        @Size(max = 20)
        Map<
                        @Size(max = 100) @Pattern(regexp = TOKEN, message = TOKEN_MESSAGE) String,
                        @NotNull @Size(max = 4096) String>
                expectedHeaders,

        Optional<@Size(min = 1, max = 4096) String> expectedText,
        Optional<@Size(min = 1, max = 500) String> expectedPattern,
        @Size(max = 20) Map<@Size(max = 500) String, @NotNull @Size(max = 4096) String> expectedJson) {

    static final String HEADER_VALUE = "[\\x20-\\x7e]*";

    static final String HEADER_VALUE_MESSAGE = "must be visible ASCII";

    public static final HttpCheck DEFAULT =
            new HttpCheck(Method.GET, Map.of(), Map.of(), Optional.empty(), Optional.empty(), Map.of());

    /** The supported request methods. */
    public enum Method {
        GET,
        /** The response has no body to inspect. */
        HEAD
    }

    public HttpCheck {
        method = requireNonNullElse(method, Method.GET);
        headers = requireNonNullElse(headers, Map.of());
        expectedHeaders = requireNonNullElse(expectedHeaders, Map.of());
        expectedJson = requireNonNullElse(expectedJson, Map.of());
    }

    /** Returns whether the check has any assertion on the response body. */
    public boolean readsBody() {
        return expectedText.isPresent() || expectedPattern.isPresent() || !expectedJson.isEmpty();
    }
}
