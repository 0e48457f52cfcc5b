package dev.holdfast.gateway.http;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.gateway.http.PathSettings.EncodedSlashes;
import dev.holdfast.testing.Generator;
import dev.holdfast.testing.SeededTest;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PathNormalizerTest {

    private static final PathNormalizer PATHS = new PathNormalizer(new PathSettings(true, false, EncodedSlashes.KEEP));

    @Test
    void leavesOrdinaryPathUnchanged() {
        String target = "/a//b;v=1/c.html?d=%6c/../";
        assertThat(PATHS.normalize("/a/b?c")).isEqualTo("/a/b?c");
        assertThat(PATHS.normalize(target)).isEqualTo(target);
    }

    @ParameterizedTest
    @CsvSource({
        "false, KEEP, //a%2f%5cb//, //a%2F%5Cb//",
        "true, KEEP, //a%2f%5cb//, /a%2F%5Cb/",
        "false, DECODE, /a%2f..%5cb, /b",
        "true, DECODE, /a/%2f%2fb, /a/b",
        "false, REJECT, /a?b=%2f, /a?b=%2f",
        "false, REJECT, /a%2fb,",
        "false, REJECT, /a%5cb,"
    })
    void handlesSlashesAsConfigured(boolean merge, EncodedSlashes encoded, String requested, String normalized) {
        assertThat(new PathNormalizer(new PathSettings(true, merge, encoded)).normalize(requested))
                .isEqualTo(normalized);
    }

    @SeededTest(seeds = 2000)
    void leavesNoDotSegmentsInAnyEncoding(Generator random) {
        String path = paths(random);
        String normalized = PATHS.normalize(path);
        if (normalized != null) {
            assertThat(PATHS.normalize(normalized)).isEqualTo(normalized);
            // Interpret the path like a node that decodes first and then strips path parameters.
            List<String> names = List.of(normalized
                    .replaceAll("%2F|%5C", "/")
                    .replaceAll("(;|%3B)[^/]*", "")
                    .split("/", -1));
            assertThat(names).doesNotContain(".", "..");
        }
    }

    private static String paths(Generator random) {
        List<String> parts = List.of("/", "/", ".", "..", "%2e", "%2E", "%2f", "%5C", ";", "%3b", "a", "%61", "%25");
        return "/" + String.join("", random.listOf(0, 10, () -> random.oneOf(parts)));
    }

    @Test
    void doesNotDecodeDoubleEncodedDots() {
        assertThat(Objects.requireNonNull(PATHS.normalize("/a/%252e%252e/b"))).isEqualTo("/a/%252e%252e/b");
    }

    @ParameterizedTest
    @CsvSource({
        "true, /a%7Eb?p=%u00e9&q=a|b, /a~b?p=%u00e9&q=a|b",
        "true, /a|b?p=1, /a%7Cb?p=1",
        "true, /a?p=#, /a?p=%23",
        "false, /a%7eb/../c|d?p=%, /a%7eb/../c|d?p=%"
    })
    void forwardsQueryUnchangedAndPathAsConfigured(boolean normalize, String received, String expected) {
        PathNormalizer paths = new PathNormalizer(new PathSettings(normalize, false, EncodedSlashes.KEEP));
        String normalized = Objects.requireNonNull(paths.normalize(RequestTarget.percentEncode(received)));
        assertThat(Objects.requireNonNullElse(paths.forwardedTarget(received, normalized), normalized))
                .isEqualTo(expected);
    }
}
