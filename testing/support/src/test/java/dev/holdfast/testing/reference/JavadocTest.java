package dev.holdfast.testing.reference;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class JavadocTest {

    /**
     * A hook. This sentence is not part of the summary.
     *
     * @param url the URL, in which {@code {node}} is
     *     substituted
     * @param attempts at most {@link Integer#MAX_VALUE}, &lt; {@link #url() the limit}. See {@link java.util.List}.
     */
    record Hook(String url, int attempts, String undescribed) {}

    /** Is below {@docRoot}. */
    record Unsupported() {}

    @Test
    void rendersSentencesAsMarkdown() {
        assertThat(Javadoc.read(List.of(Hook.class)))
                .containsExactly(Map.entry(
                        Hook.class,
                        new Javadoc(
                                "A hook.",
                                Map.of(
                                        "url", "The URL, in which `{node}` is substituted.",
                                        "attempts", "At most `MAX_VALUE`, < the limit. See `List`."))));
    }

    @Test
    void rejectsTagsThatItWouldDrop() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> Javadoc.read(List.of(Unsupported.class)))
                .withMessageContaining("JavadocTest.java: cannot render {@docRoot");
    }
}
