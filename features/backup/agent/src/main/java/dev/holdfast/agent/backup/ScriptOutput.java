package dev.holdfast.agent.backup;

import dev.holdfast.api.VisibleText;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Optional;

/** Reads the short files that scripts write as the user of PostgreSQL. */
final class ScriptOutput {

    private static final int MAX_BYTES = 1000;

    private ScriptOutput() {}

    /** Returns the start of the file as one line, or empty if it does not exist. A link is not followed. */
    static Optional<String> read(Path file) throws IOException {
        try (InputStream input = Files.newInputStream(file, LinkOption.NOFOLLOW_LINKS)) {
            String text = new String(input.readNBytes(MAX_BYTES), StandardCharsets.UTF_8);
            return Optional.of(VisibleText.sanitize(text.replaceAll("\\s+", " ").strip(), MAX_BYTES));
        } catch (NoSuchFileException e) {
            return Optional.empty();
        }
    }
}
