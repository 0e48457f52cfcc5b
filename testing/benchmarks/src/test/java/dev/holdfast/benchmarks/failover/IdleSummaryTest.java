package dev.holdfast.benchmarks.failover;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.benchmarks.failover.IdleSummary.Installation;
import dev.holdfast.benchmarks.failover.IdleSummary.Part;
import dev.holdfast.benchmarks.failover.IdleSummary.Usage;
import java.util.List;
import org.junit.jupiter.api.Test;

class IdleSummaryTest {

    @Test
    void averagesDatabaseNodesAndAddsControlServices() {
        IdleSummary summary = new IdleSummary(List.of(
                new Usage(Installation.CURRENT, Part.AGENT, "db-1", 10, 110),
                new Usage(Installation.CURRENT, Part.AGENT, "db-2", 6, 90),
                new Usage(Installation.CURRENT, Part.POSTGRESQL, "db-1", 5, 1),
                new Usage(Installation.CURRENT, Part.POSTGRESQL, "db-2", 3, 1),
                new Usage(Installation.CURRENT, Part.CONTROL, "region-service", 10, 1),
                new Usage(Installation.CURRENT, Part.CONTROL, "failover-service", 20, 1),
                new Usage(Installation.CURRENT, Part.GATEWAY, "gateway-service", 500, 1),
                new Usage(Installation.BASELINE, Part.AGENT, "db-1", 50, 200),
                new Usage(Installation.BASELINE, Part.CONTROL, "services", 100, 1),
                new Usage(Installation.PATRONI, Part.AGENT, "patroni-1", 7, 40),
                new Usage(Installation.PATRONI, Part.POSTGRESQL, "patroni-1", 3, 1)));

        assertThat(summary.resultLine().toString())
                .startsWith("idle_cpu_ratio_to_patroni=1.20 agent_memory_ratio=0.50 control_idle_cpu_ratio=0.30 ");
    }
}
