package dev.holdfast.gateway.forwarding;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.gateway.forwarding.PathSettings.EncodedSlashes;
import java.util.List;
import java.util.Objects;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RequestPathTest {

    private static final RequestPath PATHS = new RequestPath(new PathSettings(true, false, EncodedSlashes.KEEP));

    @Test
    void leavesAnOrdinaryPathAsItIs() {
        String target = "/a//b;v=1/c.html?d=%6c/../";
        assertThat(PATHS.normalised("/a/b?c")).isEqualTo("/a/b?c");
        assertThat(PATHS.normalised(target)).isEqualTo(target);
    }

    @ParameterizedTest
    @CsvSource({
        "false, KEEP, //a%2f%5cb//, //a%2F%5Cb//",
        "true, KEEP, //a%2f%5cb//, /a%2F%5Cb/",
        "false, DECODE, /a%2f..%5cb, /b",
        "true, DECODE, /a/%2f%2fb, /a/b",
        "false, REFUSE, /a?b=%2f, /a?b=%2f",
        "false, REFUSE, /a%2fb,",
        "false, REFUSE, /a%5cb,"
    })
    void doesWithSlashesWhatIsSet(boolean merge, EncodedSlashes encoded, String asked, String normalised) {
        assertThat(new RequestPath(new PathSettings(true, merge, encoded)).normalised(asked))
                .isEqualTo(normalised);
    }

    @Property(tries = 2000)
    void leavesNoDotsToResolveHoweverTheyAreWritten(@ForAll("paths") String path) {
        String normalised = PATHS.normalised(path);
        if (normalised != null) {
            assertThat(PATHS.normalised(normalised)).isEqualTo(normalised);
            // As a node would read it that decodes first and takes parameters off then.
            List<String> names = List.of(normalised
                    .replaceAll("%2F|%5C", "/")
                    .replaceAll("(;|%3B)[^/]*", "")
                    .split("/", -1));
            assertThat(names).doesNotContain(".", "..");
        }
    }

    @Provide
    Arbitrary<String> paths() {
        return Arbitraries.of("/", "/", ".", "..", "%2e", "%2E", "%2f", "%5C", ";", "%3b", "a", "%61", "%25")
                .list()
                .ofMaxSize(10)
                .map(parts -> "/" + String.join("", parts));
    }

    @Test
    void isNotFooledByWhatIsEncodedTwice() {
        assertThat(Objects.requireNonNull(PATHS.normalised("/a/%252e%252e/b"))).isEqualTo("/a/%252e%252e/b");
    }

    @ParameterizedTest
    @CsvSource({
        "true, /a%7Eb?p=%u00e9&q=a|b, /a~b?p=%u00e9&q=a|b",
        "true, /a|b?p=1, /a%7Cb?p=1",
        "true, /a?p=#, /a?p=%23",
        "false, /a%7eb/../c|d?p=%, /a%7eb/../c|d?p=%"
    })
    void forwardsQueryUnchangedAndPathAsConfigured(boolean normalize, String received, String expected) {
        RequestPath paths = new RequestPath(new PathSettings(normalize, false, EncodedSlashes.KEEP));
        String normalized = Objects.requireNonNull(paths.normalised(RequestTarget.encoded(received)));
        assertThat(Objects.requireNonNullElse(paths.forwarded(received, normalized), normalized))
                .isEqualTo(expected);
    }
}
