package dev.holdfast.testing;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;

/** A page of the documentation, or a part of one, whose commands a test runs. */
public record GuidePage(String text) {

    /** @param name the path below {@code docs}, without the extension */
    public static GuidePage read(String name) throws IOException {
        return new GuidePage(
                Files.readString(Path.of(System.getProperty("holdfast.home", ".."), "docs", name + ".md")));
    }

    /** Returns the part below a second-level heading. */
    public GuidePage section(String heading) {
        assertThat(text).contains("\n## " + heading + "\n");
        return new GuidePage(
                text.split(Pattern.quote("\n## " + heading + "\n"), 2)[1].split("\n## ", 2)[0]);
    }

    /** Returns the contents of the code blocks in a language, of which there must be at least one. */
    public List<String> blocks(String language) {
        List<String> blocks = Pattern.compile("```" + language + "\n(.*?)```", Pattern.DOTALL)
                .matcher(text)
                .results()
                .map(block -> block.group(1))
                .toList();
        assertThat(blocks).isNotEmpty();
        return blocks;
    }

    /** Returns the shell blocks of a section. */
    public List<String> commands(String heading) {
        return section(heading).blocks("sh");
    }

    /** Returns the shell blocks of the sections as one script. */
    public String script(String... headings) {
        StringBuilder script = new StringBuilder();
        for (String heading : headings) {
            commands(heading).forEach(script::append);
        }
        return script.toString();
    }
}
