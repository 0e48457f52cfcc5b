package dev.holdfast.agent.disk;

import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FileTreeTest {

    @Test
    void reportsUnreadableSubdirectoryWithCheckedException(@TempDir Path directory) throws IOException {
        // Permissions do not stop root, but a path that is longer than PATH_MAX does.
        String levels = ("d".repeat(200) + "/").repeat(12);
        Path upper = Files.createDirectories(directory.resolve("tree").resolve(levels));
        Files.createDirectories(directory.resolve("lower").resolve(levels));
        Path moved = Files.move(directory.resolve("lower"), upper.resolve("lower"));
        try {
            assertThatIOException().isThrownBy(() -> FileTree.delete(directory.resolve("tree")));
        } finally {
            Files.move(moved, directory.resolve("lower"));
        }
    }
}
