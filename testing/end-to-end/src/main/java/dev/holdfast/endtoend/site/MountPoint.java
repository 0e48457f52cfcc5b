package dev.holdfast.endtoend.site;

import dev.holdfast.endtoend.SystemCommand;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;

/** Unmounts a directory when it is closed, or else when the JVM exits. */
final class MountPoint implements AutoCloseable {

    private final Path directory;
    private final Thread unmountAtExit = new Thread(this::unmount);

    MountPoint(Path directory) {
        this.directory = directory;
        Runtime.getRuntime().addShutdownHook(unmountAtExit);
    }

    private void unmount() {
        try {
            SystemCommand.run("umount", "--lazy", directory.toString());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() {
        if (Runtime.getRuntime().removeShutdownHook(unmountAtExit)) {
            unmount();
        }
    }
}
