package dev.holdfast.endtoend.site;

import dev.holdfast.endtoend.SystemCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Optional;

/**
 * An ext4 file system on a loop device, which can lose what a machine loses with its power: the page cache and the
 * uncommitted journal. The device itself has no volatile cache, and tears no write. Requires Linux and root.
 */
public final class LoopDisk implements AutoCloseable {

    private final Path image;
    private final Path directory;
    private final MountPoint mountPoint;

    private LoopDisk(Path directory) throws IOException {
        this.directory = directory;
        this.image = directory.resolveSibling(directory.getFileName() + ".img");
        SystemCommand.run("mkfs.ext4", "-q", "-b", "4096", image.toString(), "4G");
        mount();
        this.mountPoint = new MountPoint(directory);
    }

    /** Returns what is missing on this machine, or empty if nothing is. */
    public static Optional<String> unavailableReason() {
        return SystemCommand.find("xfs_io").isPresent() && Files.isWritable(Path.of("/dev/loop-control"))
                ? Optional.empty()
                : Optional.of("cannot simulate a power loss; run as root, after apt-get install xfsprogs e2fsprogs");
    }

    /** Mounts an empty file system on an existing directory. Its files are lost when it is closed. */
    static LoopDisk mount(Path directory) throws IOException {
        return new LoopDisk(directory);
    }

    private void mount() throws IOException {
        SystemCommand.run("mount", "-o", "loop,noinit_itable", image.toString(), directory.toString());
    }

    /** Stops all writes to the device, without flushing anything. Freeze the processes first, or they see errors. */
    void cutPower() throws IOException {
        // The ioctl is common to XFS and ext4. Without -f, it does not commit the journal.
        SystemCommand.run("xfs_io", "-x", "-c", "shutdown", directory.toString());
    }

    /** Mounts what has reached the device, which replays the journal. No process may have a file open. */
    void restorePower() throws IOException {
        SystemCommand.run("umount", directory.toString());
        // The mount namespaces of other processes keep the stopped file system of this file in use.
        Path copy = image.resolveSibling(image.getFileName() + ".copy");
        SystemCommand.run("cp", "--sparse=always", image.toString(), copy.toString());
        Files.move(copy, image, StandardCopyOption.ATOMIC_MOVE);
        mount();
    }

    @Override
    public void close() throws IOException {
        mountPoint.close();
        Files.delete(image);
    }
}
