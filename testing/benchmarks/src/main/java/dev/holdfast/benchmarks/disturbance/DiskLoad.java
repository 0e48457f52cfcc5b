package dev.holdfast.benchmarks.disturbance;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Saturates the disk that holds a directory, with processes that overwrite large files and flush them. */
final class DiskLoad implements AutoCloseable {

    private static final String WRITER =
            "trap 'rm -f \"$0\"; exit' TERM; while dd if=/dev/zero of=\"$0\" bs=4M count=64 oflag=direct conv=notrunc,fsync status=none; do :; done";

    private final List<Process> writers = new ArrayList<>();

    DiskLoad(Path directory, int count) throws IOException {
        for (int i = 0; i < count; i++) {
            writers.add(new ProcessBuilder(
                            "sh",
                            "-c",
                            WRITER,
                            directory.resolve("disk-load-" + i).toString())
                    .inheritIO()
                    .start());
        }
    }

    /** @throws IllegalStateException if a writer has stopped early, so that the disk was not saturated throughout */
    @Override
    public void close() {
        boolean complete = writers.stream().allMatch(Process::isAlive);
        writers.forEach(Process::destroy);
        if (!complete) {
            throw new IllegalStateException(
                    "A disk writer failed. Use a --folder on a file system that supports direct I/O");
        }
    }
}
