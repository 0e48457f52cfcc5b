package dev.holdfast.gateway.http.accesslog;

import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;

/**
 * A file that is renamed to {@code NAME.1} once it has reached {@code maxBytes}. It is opened by name for each flush, so
 * other tools can also rename, truncate or delete it.
 */
record RotatingFile(Path file, long maxBytes) implements LogDestination {

    private static final int ROTATED_FILES = 4;

    @Override
    public OutputStream open() throws IOException {
        // A link, such as /dev/stderr, must not be renamed.
        if (file.toFile().length() >= maxBytes && Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)) {
            for (int age = ROTATED_FILES - 1; age >= 0; age--) {
                if (Files.exists(generation(age))) {
                    Files.move(generation(age), generation(age + 1), StandardCopyOption.REPLACE_EXISTING);
                }
            }
        }
        return new FileOutputStream(file.toFile(), true);
    }

    private Path generation(int age) {
        return age == 0 ? file : file.resolveSibling(file.getFileName() + "." + age);
    }
}
