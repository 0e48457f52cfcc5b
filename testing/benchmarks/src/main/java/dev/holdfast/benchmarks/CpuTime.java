package dev.holdfast.benchmarks;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.Optional;
import java.util.stream.Stream;

/** Reads the CPU time of processes, summed over all processors. */
public final class CpuTime {

    /** Zero-based indexes, after the program name, of utime, stime, cutime and cstime; see proc_pid_stat(5). */
    private static final int FIRST_TIME_FIELD = 11;

    private static final int LAST_TIME_FIELD = 14;

    /** Linux reports these times in units of 1/100 s on every supported architecture. */
    private static final Duration TICK = Duration.ofMillis(10);

    private CpuTime() {}

    /**
     * Returns the CPU time used so far by the process and its descendants, including those that have exited. Linux only.
     *
     * @param excluded a descendant that is left out, together with its own descendants
     * @throws IOException if the process has exited
     */
    public static Duration withExitedChildren(ProcessHandle process, Optional<ProcessHandle> excluded)
            throws IOException {
        String stat = Files.readString(Path.of("/proc", Long.toString(process.pid()), "stat"));
        String[] fields = stat.substring(stat.lastIndexOf(')') + 2).split(" ", -1);
        Duration total = TICK.multipliedBy(Arrays.stream(fields, FIRST_TIME_FIELD, LAST_TIME_FIELD + 1)
                .mapToLong(Long::parseLong)
                .sum());
        for (ProcessHandle child : process.children().toList()) {
            try {
                total = excluded.equals(Optional.of(child)) ? total : total.plus(withExitedChildren(child, excluded));
            } catch (IOException e) {
                if (child.isAlive()) {
                    throw e;
                }
            }
        }
        return total;
    }

    /** Returns the CPU time used so far by the process and its descendants. */
    public static Duration of(ProcessHandle process) {
        return Stream.concat(Stream.of(process), process.descendants())
                .flatMap(each -> each.info().totalCpuDuration().stream())
                .reduce(Duration.ZERO, Duration::plus);
    }
}
