package dev.holdfast.health.probe;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.api.json.HoldfastJson;
import dev.holdfast.model.check.HealthCheck;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Arrays;
import java.util.zip.DeflaterOutputStream;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class HttpExpectationTest {

    private static final ProbeOutput HEAD = ProbeOutput.success("200 from GET /");

    private final HttpExpectation expectation =
            new HttpExpectation(HoldfastJson.yamlMapper().readValue("http: {expectedText: UP}", HealthCheck.class));

    private static byte[] compress(String encoding, String text) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (OutputStream out =
                encoding.equals("deflate") ? new DeflaterOutputStream(bytes) : new GZIPOutputStream(bytes)) {
            out.write(text.getBytes(UTF_8));
        }
        return bytes.toByteArray();
    }

    @ParameterizedTest
    @ValueSource(strings = {"gzip", "GZIP", "deflate"})
    void matchesTheDecodedBody(String encoding) throws IOException {
        assertThat(expectation.evaluateBody(HEAD, compress(encoding, "status: UP"), encoding))
                .isEqualTo(HEAD);
        assertThat(expectation
                        .evaluateBody(HEAD, compress(encoding, "status: DOWN"), encoding)
                        .detail())
                .contains("does not contain the expected text", "status: DOWN");
    }

    @Test
    void decodesNoMoreThanItWouldRead() throws IOException {
        byte[] body = compress("gzip", " ".repeat(2 * ProbeConnection.BODY_LIMIT) + "UP");

        assertThat(expectation.evaluateBody(HEAD, body, "gzip").detail()).contains("does not contain");
    }

    @Test
    void namesWhatItCannotDecode() throws IOException {
        byte[] body = compress("gzip", "status: UP");

        assertThat(expectation.evaluateBody(HEAD, body, "br").detail()).contains("Content-Encoding", "Accept-Encoding");
        assertThat(expectation
                        .evaluateBody(HEAD, Arrays.copyOf(body, 14), "gzip")
                        .detail())
                .endsWith("it is incomplete");
    }
}
