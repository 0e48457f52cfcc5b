package dev.holdfast.api.report;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.api.report.FailoverReport.Phase;
import dev.holdfast.api.report.FailoverReport.RejoinedNode;
import dev.holdfast.api.report.FailoverReport.State;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.id.Revision;
import dev.holdfast.model.journal.EventType;
import dev.holdfast.model.journal.JournalEntry;
import dev.holdfast.model.journal.JournalEvent;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class SpareReportBuilderTest {

    private static final Instant START = Instant.parse("2026-01-02T03:04:05Z");
    private static final NodeId A = new NodeId("web-a");
    private static final NodeId S = new NodeId("web-s");

    private final List<JournalEvent> events = new ArrayList<>();

    private void event(long atMillis, EventType type, int epoch, NodeId about) {
        Map<String, Object> evidence = new HashMap<>(
                Map.of("failover", "web-" + epoch, "kind", "SPARE_ACTIVATION", "operation", "SPARE_ACTIVATION, lost"));
        if (type != EventType.NODE_REJOINED) {
            evidence.put("formerPrimary", A.value());
        }
        events.add(new JournalEvent(
                new Revision(events.size() + 1),
                START.plusMillis(atMillis),
                Optional.empty(),
                JournalEntry.of(type, "failover-service", "test event")
                        .about(new ClusterId("web"), about)
                        .with(evidence)));
    }

    private static List<String> phases(FailoverReport report) {
        return report.phases().stream()
                .map(phase -> phase.name() + " "
                        + phase.duration().map(Duration::toMillis).orElse(-1L))
                .toList();
    }

    @Test
    void buildsOneReportWithPhasesAndRejoinedNode() {
        event(0, EventType.FAILOVER_STARTED, 1, S);
        event(40, EventType.FAILOVER_BLOCKED, 1, S);
        event(50, EventType.FAILOVER_PROMOTING, 1, S);
        event(250, EventType.FAILOVER_VERIFYING, 1, S);
        event(260, EventType.SPARE_ACTIVATED, 1, S);
        event(260, EventType.FAILOVER_COMPLETED, 1, S);
        event(9_000, EventType.NODE_REJOINED, 1, A);

        assertThat(FailoverReportBuilder.fromEvents(events)).singleElement().satisfies(report -> {
            assertThat(report.id()).isEqualTo("web-1");
            assertThat(report.kind()).isEqualTo("SPARE_ACTIVATION");
            assertThat(report.state()).isEqualTo(State.COMPLETED);
            assertThat(report.formerPrimary()).contains(A);
            assertThat(report.primary()).contains(S);
            assertThat(phases(report)).containsExactly("fence 50", "promote 200", "verify 10");
            assertThat(report.endedAt()).contains(START.plusMillis(260));
            assertThat(report.rejoined()).extracting(RejoinedNode::node).containsExactly(A);
            assertThat(report.revisions()).hasSize(7);
        });
    }

    @Test
    void concurrentActivationsGetSeparateReports() {
        event(0, EventType.FAILOVER_STARTED, 1, S);
        event(0, EventType.FAILOVER_STARTED, 2, new NodeId("web-t"));
        event(10, EventType.FAILOVER_PROMOTING, 2, new NodeId("web-t"));
        event(20, EventType.FAILOVER_BLOCKED, 1, S);
        event(30, EventType.FAILOVER_STARTED, 3, new NodeId("web-u"));
        event(40, EventType.FAILOVER_ABORTED, 3, new NodeId("web-u"));

        List<FailoverReport> reports = FailoverReportBuilder.fromEvents(events);

        assertThat(reports).extracting(FailoverReport::id).containsExactly("web-3", "web-2", "web-1");
        assertThat(reports)
                .extracting(FailoverReport::state)
                .containsExactly(State.ABORTED, State.RUNNING, State.BLOCKED);
        assertThat(reports).allSatisfy(report -> assertThat(report.primary()).isEmpty());
        assertThat(reports.get(1).phases()).extracting(Phase::name).containsExactly("fence", "promote");
    }

    @Test
    void reportsImmediateActivationWithoutPhases() {
        event(0, EventType.SPARE_ACTIVATED, 1, S);
        event(10, EventType.NODE_REJOINED, 7, A);

        assertThat(FailoverReportBuilder.fromEvents(events)).singleElement().satisfies(report -> {
            assertThat(report.state()).isEqualTo(State.COMPLETED);
            assertThat(report.primary()).contains(S);
            assertThat(report.phases()).isEmpty();
            assertThat(report.endedAt()).contains(report.startedAt());
        });
    }
}
