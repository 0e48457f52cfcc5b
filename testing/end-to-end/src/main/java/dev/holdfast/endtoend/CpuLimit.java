package dev.holdfast.endtoend;

import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;

/** A control group that limits the CPU time of its processes. Supports cgroup v1 and v2, and needs root. */
final class CpuLimit implements AutoCloseable {

    private static final Path V2_ROOT = Path.of("/sys/fs/cgroup");
    private static final Path V1_ROOT = V2_ROOT.resolve("cpu");
    private static final boolean V1 = Files.exists(V1_ROOT.resolve("cpu.cfs_quota_us"));

    /** The kernel's default period of 100 ms, which Kubernetes and Docker also use. */
    private static final int PERIOD_MICROS = 100_000;

    private final Path group;

    private CpuLimit(Path group) {
        this.group = group;
    }

    /** @throws IOException if control groups are not writable or have no CPU controller */
    static CpuLimit of(double cores) throws IOException {
        Path group = Files.createDirectory((V1 ? V1_ROOT : V2_ROOT).resolve("holdfast-test-" + UUID.randomUUID()));
        try {
            Files.writeString(
                    group.resolve(V1 ? "cpu.cfs_quota_us" : "cpu.max"),
                    Long.toString(Math.round(cores * PERIOD_MICROS)),
                    StandardOpenOption.WRITE);
            // The highest weight, so that the group receives its whole quota on a busy machine too.
            Files.writeString(
                    group.resolve(V1 ? "cpu.shares" : "cpu.weight"), V1 ? "262144" : "10000", StandardOpenOption.WRITE);
        } catch (IOException e) {
            Files.delete(group);
            throw e;
        }
        return new CpuLimit(group);
    }

    /** Returns what the machine lacks for {@link #of}, or empty if it works. */
    static Optional<String> unavailableReason() {
        try (CpuLimit _ = of(1)) {
            return Optional.empty();
        } catch (IOException e) {
            return Optional.of("needs Linux, root, and a writable CPU controller in " + V2_ROOT + " (" + e + ")");
        }
    }

    /** Returns a command that runs {@code command} in the group, with the same process ID. */
    List<String> wrap(List<String> command) {
        String script = "echo $$ > \"$0\" && exec \"$@\"";
        return Stream.concat(
                        Stream.of(
                                "/bin/sh",
                                "-c",
                                script,
                                group.resolve("cgroup.procs").toString()),
                        command.stream())
                .toList();
    }

    /** Returns the number of periods in which the group used up its quota. */
    long throttledPeriods() throws IOException {
        return Files.readAllLines(group.resolve("cpu.stat")).stream()
                .filter(line -> line.startsWith("nr_throttled "))
                .mapToLong(line -> Long.parseLong(line.substring(line.indexOf(' ') + 1)))
                .sum();
    }

    /** Kills the remaining processes, and removes the group. */
    @Override
    public void close() throws IOException {
        await("the control group is empty").atMost(Duration.ofMinutes(1)).until(() -> {
            List<String> members = Files.readAllLines(group.resolve("cgroup.procs"));
            members.forEach(pid -> ProcessHandle.of(Long.parseLong(pid)).ifPresent(ProcessHandle::destroyForcibly));
            return members.isEmpty();
        });
        Files.delete(group);
    }
}
