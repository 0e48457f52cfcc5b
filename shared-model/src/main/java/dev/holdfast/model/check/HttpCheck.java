package dev.holdfast.model.check;

import static dev.holdfast.model.traffic.HashKey.TOKEN;
import static dev.holdfast.model.traffic.HashKey.TOKEN_MESSAGE;
import static java.util.Objects.requireNonNullElse;

import dev.holdfast.model.hook.RestartHook;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Pattern;
import jakarta.validation.constraints.Size;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Additional request settings and response assertions for an HTTP or HTTPS check. Only the first 64 KiB of the body are
 * inspected.
 *
 * @param method default {@code GET}
 * @param headers request headers, which may include {@code Host}; all other values are secrets
 * @param expectedHeaders headers that the response must have, with these values
 * @param expectedText text that the body must contain
 * @param expectedPattern an RE2 regular expression that must match somewhere in the body
 * @param expectedJson values that the body must have, by JSONPath; numbers and booleans are compared as text
 */
public record HttpCheck(
        Method method,

        @Size(max = 20)
        Map<
                        @Size(max = 100) @Pattern(regexp = TOKEN, message = TOKEN_MESSAGE) String,
                        @NotNull @Size(max = 4096) @Pattern(regexp = HEADER_VALUE, message = HEADER_VALUE_MESSAGE)
                        String>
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

    public HttpCheck withHeaders(Map<String, String> newHeaders) {
        return new HttpCheck(method, newHeaders, expectedHeaders, expectedText, expectedPattern, expectedJson);
    }

    /** Returns a copy in which the values of all request headers except {@code Host} are masked. */
    HttpCheck withMaskedHeaders() {
        Map<String, String> masked = new LinkedHashMap<>(headers);
        masked.replaceAll((name, value) -> name.equalsIgnoreCase("Host") ? value : RestartHook.MASKED);
        return withHeaders(masked);
    }

    /** Omits the values of the headers. */
    @Override
    public String toString() {
        return "HttpCheck[method=" + method + ", headers=" + headers.keySet() + "]";
    }
}
