package dev.holdfast.benchmarks.nodekill;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.endtoend.LoadReport;
import dev.holdfast.endtoend.OpenLoopLoad.Outcome;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class NodeKillSummaryTest {

    @Test
    void reportsErrorsAndMedianLatenciesWithoutCountingErrorsAsFast() {
        NodeKillSummary summary = new NodeKillSummary(List.of(
                run(HoldfastProxy.NAME, 40, 200),
                run(HoldfastProxy.NAME, 60, 200),
                run(HoldfastProxy.NAME, 1, 502),
                run("scg", 7, 200)));

        assertThat(summary.resultLine())
                .hasToString("kill_errors=1 kill_p99_ms=60 kill_p999_ms=60 kill_longest_ms=60"
                        + " scg_kill_errors=0 scg_kill_p99_ms=7 scg_kill_p999_ms=7 scg_kill_longest_ms=7");
        assertThat(summary.latencies())
                .containsExactly("proxy,fault,time_ms,latency_us", "holdfast,kill,0,60000", "scg,kill,0,7000");
        assertThat(summary.table().lines())
                .hasSize(2 + 2)
                .last()
                .asString()
                .contains("Spring Cloud Gateway")
                .endsWith("| 7 ms          |");
    }

    /** Returns a run with 99 fast responses and one with the given latency and status. */
    private static NodeFaultRun run(String contender, int slowest, int status) {
        Stream<Outcome> quick = IntStream.range(0, 99).mapToObj(number -> outcome(1, 200));
        return new NodeFaultRun(
                contender,
                NodeFault.KILL,
                new LoadReport(Stream.concat(quick, Stream.of(outcome(slowest, status)))
                        .toList()));
    }

    private static Outcome outcome(int millis, int status) {
        return new Outcome(Instant.EPOCH, Duration.ofMillis(millis), status, "", "");
    }
}
