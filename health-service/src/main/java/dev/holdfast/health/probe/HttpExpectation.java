package dev.holdfast.health.probe;

import com.google.re2j.Pattern;
import com.jayway.jsonpath.JsonPath;
import com.jayway.jsonpath.PathNotFoundException;
import dev.holdfast.model.check.HealthCheck;
import dev.holdfast.model.check.HttpCheck;
import io.netty.handler.codec.http.HttpHeaders;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.BitSet;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.zip.GZIPInputStream;
import java.util.zip.InflaterInputStream;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/** The precompiled expectations of an HTTP check. The evidence names the first mismatch. */
final class HttpExpectation {

    private static final JsonMapper JSON = JsonMapper.shared();

    private final HttpCheck http;
    private final String requestSuffix;
    private final String expectedStatus;
    private final BitSet statuses;
    private final Optional<Pattern> pattern;

    HttpExpectation(HealthCheck check) {
        http = check.http().orElse(HttpCheck.DEFAULT);
        requestSuffix = " from " + http.method() + " " + check.requestPath();
        expectedStatus = check.expectedStatus().orElseThrow();
        statuses = parseStatuses(expectedStatus);
        pattern = http.expectedPattern().map(Pattern::compile);
    }

    /** Returns whether the check has expectations for the response body. */
    boolean readsBody() {
        return http.readsBody();
    }

    ProbeOutput evaluate(int status, HttpHeaders headers) {
        String detail = status + requestSuffix;
        if (!statuses.get(status)) {
            return ProbeOutput.unexpected(detail + ", but expectedStatus is " + expectedStatus);
        }
        for (Map.Entry<String, String> expected : http.expectedHeaders().entrySet()) {
            String value = headers.get(expected.getKey());
            if (!expected.getValue().equals(value)) {
                return ProbeOutput.unexpected(
                        value == null
                                ? "%s, but header %s is missing".formatted(detail, expected.getKey())
                                : "%s, but %s is %s"
                                        .formatted(detail, expected.getKey(), ProbeOutput.quoteExcerpt(value)));
            }
        }
        return ProbeOutput.success(detail);
    }

    /**
     * @param output the result for the status and headers
     * @param encoding the value of {@code Content-Encoding}, or empty
     */
    ProbeOutput evaluateBody(ProbeOutput output, byte[] body, String encoding) {
        Optional<String> mismatch;
        try {
            mismatch = findMismatch(decode(body, encoding));
        } catch (IOException e) {
            mismatch = Optional.of("the body cannot be decoded: " + e.getMessage());
        }
        return mismatch.map(text -> ProbeOutput.unexpected(output.detail() + ", but " + text))
                .orElse(output);
    }

    /** Returns the start of the decoded body (RFC 9110, section 8.4.1). */
    private static String decode(byte[] body, String encoding) throws IOException {
        InputStream raw = new ByteArrayInputStream(body);
        ByteArrayOutputStream text = new ByteArrayOutputStream();
        try (InputStream decoded = switch (encoding.strip().toLowerCase(Locale.ROOT)) {
            case "", "identity" -> raw;
            case "gzip", "x-gzip" -> new GZIPInputStream(raw);
            case "deflate" -> new InflaterInputStream(raw);
            default ->
                throw new IOException("Content-Encoding is " + ProbeOutput.quoteExcerpt(encoding)
                        + "; allow only gzip or deflate in the check's Accept-Encoding");
        }) {
            byte[] buffer = new byte[4096];
            int limit = Math.max(body.length, ProbeConnection.BODY_LIMIT);
            for (int read = decoded.read(buffer); read > 0 && text.size() < limit; read = decoded.read(buffer)) {
                text.write(buffer, 0, read);
            }
        } catch (EOFException e) {
            // Only the start of a large body was received.
            if (body.length < ProbeConnection.BODY_LIMIT) {
                throw new IOException("it is incomplete", e);
            }
        }
        return text.toString(StandardCharsets.UTF_8);
    }

    private Optional<String> findMismatch(String text) {
        if (http.expectedText().filter(expected -> !text.contains(expected)).isPresent()) {
            return Optional.of("the body does not contain the expected text: " + ProbeOutput.quoteExcerpt(text));
        }
        if (pattern.filter(expected -> !expected.matcher(text).find()).isPresent()) {
            return Optional.of("the body does not match the expected pattern: " + ProbeOutput.quoteExcerpt(text));
        }
        return http.expectedJson().isEmpty() ? Optional.empty() : findJsonMismatch(text, http.expectedJson());
    }

    private static Optional<String> findJsonMismatch(String text, Map<String, String> expected) {
        Object document;
        try {
            document = JSON.readValue(text, Object.class);
        } catch (JacksonException e) {
            return Optional.of("the body is not JSON: " + ProbeOutput.quoteExcerpt(text));
        }
        for (Map.Entry<String, String> field : expected.entrySet()) {
            String value;
            try {
                value = String.valueOf(JsonPath.<@Nullable Object>read(document, field.getKey()));
            } catch (PathNotFoundException e) {
                return Optional.of("the body has no field " + field.getKey());
            }
            if (!field.getValue().equals(value)) {
                return Optional.of("%s is %s".formatted(field.getKey(), ProbeOutput.quoteExcerpt(value)));
            }
        }
        return Optional.empty();
    }

    /** @param expected statuses and ranges, such as {@code 200,301-302} */
    private static BitSet parseStatuses(String expected) {
        BitSet statuses = new BitSet();
        for (String range : expected.split(", ?", -1)) {
            int lowest = Integer.parseInt(range.substring(0, 3));
            int highest = range.length() > 3 ? Integer.parseInt(range.substring(4)) : lowest;
            // An inverted range is empty.
            if (lowest <= highest) {
                statuses.set(lowest, highest + 1);
            }
        }
        return statuses;
    }
}
