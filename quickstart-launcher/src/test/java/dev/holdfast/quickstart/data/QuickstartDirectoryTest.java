package dev.holdfast.quickstart.data;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class QuickstartDirectoryTest {

    @TempDir
    private Path directory;

    @Test
    void isLockedWhileOpen() throws IOException {
        Path root = directory.resolve("some where");
        try (QuickstartDirectory first = QuickstartDirectory.open(root)) {
            assertThatThrownBy(() -> QuickstartDirectory.open(root))
                    .isInstanceOf(QuickstartDirectory.InUseException.class)
                    .hasMessageContaining("process " + ProcessHandle.current().pid())
                    .hasMessageContaining(first.root().toString())
                    .hasMessageContaining("--data-dir");
        }
        QuickstartDirectory.open(root).close();
    }

    @Test
    void createsOwnerOnlyDirectories() throws IOException {
        try (QuickstartDirectory data = QuickstartDirectory.open(directory.resolve("new"))) {
            assertThat(permissions(data.root())).isEqualTo("rwx------");
            assertThat(permissions(data.subdirectory("inner"))).isEqualTo("rwx------");
        }
    }

    @Test
    void preservesPermissionsOfExistingDirectory() throws IOException {
        Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwxr-xr-x"));
        QuickstartDirectory.open(directory).close();
        assertThat(permissions(directory)).isEqualTo("rwxr-xr-x");
    }

    private static String permissions(Path path) throws IOException {
        return PosixFilePermissions.toString(Files.getPosixFilePermissions(path));
    }
}
