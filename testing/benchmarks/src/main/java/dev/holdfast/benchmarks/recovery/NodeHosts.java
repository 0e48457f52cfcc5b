package dev.holdfast.benchmarks.recovery;

import dev.holdfast.endtoend.SystemCommand;
import dev.holdfast.endtoend.site.SmallDisk;
import dev.holdfast.quickstart.database.DatabaseNodes;
import dev.holdfast.testing.ShiftedClock;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * Gives each node what a host of its own would: a clock, a volume for {@code pg_wal}, and a directory for tablespaces
 * that has the same path on all nodes. Requires Linux, root and libfaketime.
 */
final class NodeHosts implements AutoCloseable {

    /** libfaketime reads the offset again when its copy is more than one whole second old. */
    private static final Duration CLOCK_DELAY = Duration.ofMillis(2200);

    private final Path directory;
    private final Map<String, ShiftedClock> clocks = new HashMap<>();
    private final Map<String, SmallDisk> volumes = new HashMap<>();

    /** Mounts the volumes, which must precede the start of the agents. */
    NodeHosts(Path directory) throws IOException {
        this.directory = directory;
        Files.createDirectories(tablespaceLocation());
        for (String node : DatabaseNodes.names()) {
            Files.createDirectories(file(node, "tablespace"));
            clocks.put(node, new ShiftedClock(file(node, "clock")));
            volumes.put(node, SmallDisk.mount(Files.createDirectory(file(node, "volume"))));
        }
    }

    static Optional<String> missingPrerequisite() {
        try {
            SystemCommand.run("unshare", "--mount", "true");
        } catch (IOException e) {
            return Optional.of("needs Linux and root, to mount file systems: " + e.getMessage());
        }
        return ShiftedClock.findLibrary().isPresent()
                ? Optional.empty()
                : Optional.of("libfaketime is missing; run: apt-get install -y --no-install-recommends libfaketime");
    }

    /** Returns a command that executes its further arguments on the node's host. Other nodes get no host. */
    List<String> commandPrefix(String node) {
        List<String> prefix = new ArrayList<>();
        if (volumes.containsKey(node)) {
            prefix.addAll(withTablespaceDirectory(file(node, "tablespace")));
            Map<String, String> environment = new HashMap<>(clock(node).environment());
            // An agent reads the clock too often to open a file each time.
            environment.remove("FAKETIME_NO_CACHE");
            environment.put("FAKETIME_CACHE_DURATION", "1");
            // This workaround for some C libraries can make the JVM's timed waits spin.
            environment.put("FAKETIME_FORCE_MONOTONIC_FIX", "0");
            prefix.add("env");
            environment.forEach((name, value) -> prefix.add(name + "=" + value));
        }
        return prefix;
    }

    /** Returns a command that executes its further arguments with this directory at {@link #tablespaceLocation}. */
    List<String> withTablespaceDirectory(Path own) {
        return List.of(
                "unshare",
                "--mount",
                "sh",
                "-c",
                "mount --bind \"$0\" \"$1\" && shift && exec \"$@\"",
                own.toString(),
                tablespaceLocation().toString());
    }

    Path tablespaceLocation() {
        return directory.resolve("tablespace");
    }

    /** Creates a new directory for a server that is not a node. */
    Path createScratchDirectory() throws IOException {
        return Files.createTempDirectory(directory, "scratch");
    }

    /** Sets the clock of the agent and all its child processes this far ahead, and waits until that is in effect. */
    void setClock(String node, Duration skew) throws IOException, InterruptedException {
        clock(node).shift(skew);
        Thread.sleep(CLOCK_DELAY);
    }

    private ShiftedClock clock(String node) {
        return Objects.requireNonNull(clocks.get(node));
    }

    SmallDisk volume(String node) {
        return Objects.requireNonNull(volumes.get(node));
    }

    /** Moves the {@code pg_wal} of a stopped node to its volume, and leaves a link. */
    void moveToVolume(String node, Path wal) throws IOException {
        Path target = file(node, "volume").resolve("pg_wal");
        SystemCommand.run("mv", "--no-target-directory", wal.toString(), target.toString());
        Files.createSymbolicLink(wal, target);
    }

    private Path file(String node, String name) {
        return directory.resolve(node).resolve(name);
    }

    @Override
    public void close() {
        volumes.values().forEach(SmallDisk::close);
    }
}
