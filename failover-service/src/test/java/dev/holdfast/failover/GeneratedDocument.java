package dev.holdfast.failover;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * A document in {@code docs} that is generated from a table, and the test that verifies it.
 *
 * @param name the file name
 * @param test the test that compares the file, or writes it if {@code -Dholdfast.docs.write=true} is set
 */
public record GeneratedDocument(String name, Class<?> test) {

    /** Returns the command that regenerates the document. */
    public String regenerateCommand() {
        return "./mvnw -pl failover-service -am test -Dtest=" + test.getSimpleName()
                + " -Dsurefire.failIfNoSpecifiedTests=false -Dholdfast.docs.write=true";
    }

    public void assertUpToDate(String generated) throws IOException {
        Path document = Path.of("..", "docs", name);
        if (Boolean.getBoolean("holdfast.docs.write")) {
            Files.createDirectories(document.getParent());
            Files.writeString(document, generated);
        }
        assertThat(document)
                .as("docs/%s is generated; regenerate it with: %s", name, regenerateCommand())
                .content()
                .isEqualTo(generated);
    }
}
