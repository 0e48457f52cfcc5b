package dev.holdfast.endtoend.site;

import dev.holdfast.endtoend.SystemCommand;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;

/** A tmpfs of at most 1 GiB that can be filled without affecting the host's disks. Requires Linux and root. */
public final class SmallDisk implements AutoCloseable {

    private static final long CAPACITY = 1L << 30;

    /** Allows for concurrent writes, because a tmpfs cannot shrink below its usage. */
    private static final long HEADROOM = 64L << 20;

    private final Path directory;
    private final Path filler;
    private final MountPoint mountPoint;

    private SmallDisk(Path directory) {
        this.directory = directory;
        this.filler = directory.resolve("filler");
        this.mountPoint = new MountPoint(directory);
    }

    /** Mounts an empty file system on an existing directory. Its files are lost when it is closed. */
    public static SmallDisk mount(Path directory) throws IOException {
        SystemCommand.run("mount", "-t", "tmpfs", "-o", "mode=700,size=" + CAPACITY, "holdfast", directory.toString());
        return new SmallDisk(directory);
    }

    /** Uses up the free space. The file system is shrunk first, so that this needs little memory. */
    public void fill() throws IOException {
        FileStore store = Files.getFileStore(directory);
        shrink(HEADROOM);
        byte[] block = new byte[1 << 20];
        try (OutputStream output = Files.newOutputStream(filler)) {
            for (long free = store.getUsableSpace(); free > 0; free = store.getUsableSpace()) {
                output.write(block, 0, (int) Math.min(free, block.length));
            }
        } catch (IOException e) {
            // Another process may have taken the last blocks.
            if (store.getUsableSpace() >= block.length) {
                throw e;
            }
        }
    }

    /** Shrinks the file system until only this many bytes are free. */
    public void shrink(long freeBytes) throws IOException {
        FileStore store = Files.getFileStore(directory);
        resize(store.getTotalSpace() - store.getUnallocatedSpace() + freeBytes);
    }

    /** Undoes {@link #fill} and {@link #shrink}. */
    public void free() throws IOException {
        Files.deleteIfExists(filler);
        resize(CAPACITY);
    }

    private void resize(long bytes) throws IOException {
        SystemCommand.run("mount", "-o", "remount,size=" + bytes, directory.toString());
    }

    @Override
    public void close() {
        mountPoint.close();
    }
}
