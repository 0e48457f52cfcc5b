package dev.holdfast.failover.report;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdfast.api.problem.ProblemException;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.journal.EventType;
import dev.holdfast.model.journal.JournalEntry;
import dev.holdfast.platform.store.memory.InMemoryAvailabilityHistory;
import dev.holdfast.platform.store.memory.InMemoryClusterStateStore;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class FailoverReportControllerTest {

    /** More events than the controller scans. */
    private static final int EVENT_COUNT = 5_000;

    private final InMemoryClusterStateStore store =
            new InMemoryClusterStateStore(() -> Instant.parse("2026-01-02T03:04:05Z"));
    private final FailoverReportController controller =
            new FailoverReportController(store, new InMemoryAvailabilityHistory());

    private void start(String cluster, int epoch) {
        store.change(change -> {
            change.record(JournalEntry.of(EventType.FAILOVER_STARTED, "failover-service", "test event")
                    .about(new ClusterId(cluster), new NodeId("a"))
                    .with(Map.of("epoch", epoch, "primary", "a")));
            return change.revision();
        });
    }

    @Test
    void findsReportDespiteManyEventsOfOtherClusters() {
        start("quiet-one", 2);
        for (int epoch = 1; epoch <= EVENT_COUNT; epoch++) {
            start("busy", epoch);
        }

        assertThat(controller.getReport("quiet-one-failover-2").cluster()).isEqualTo(new ClusterId("quiet-one"));
        assertThat(controller
                        .listReports(Optional.of(new ClusterId("quiet-one")), 10, Optional.empty())
                        .items())
                .hasSize(1);
    }

    @Test
    void returnsNotFoundForUnknownOrMalformedId() {
        for (String id : new String[] {"quiet-one-failover-2", "2", "-2", "quiet", "NOT-2", "quiet-"}) {
            assertThatThrownBy(() -> controller.getReport(id)).as(id).isInstanceOf(ProblemException.class);
        }
    }
}
