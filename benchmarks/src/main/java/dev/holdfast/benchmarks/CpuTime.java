package dev.holdfast.benchmarks;

import java.time.Duration;
import java.util.stream.Stream;

/** Reads the CPU time of processes, summed over all processors. */
public final class CpuTime {

    private CpuTime() {}

    /** Returns the CPU time used so far by the process and its descendants. */
    public static Duration of(ProcessHandle process) {
        return Stream.concat(Stream.of(process), process.descendants())
                .flatMap(each -> each.info().totalCpuDuration().stream())
                .reduce(Duration.ZERO, Duration::plus);
    }
}
