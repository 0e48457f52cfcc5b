package dev.holdfast.api.report;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.api.json.HoldfastJson;
import dev.holdfast.model.health.HealthStatus;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.id.Revision;
import dev.holdfast.model.journal.EventType;
import dev.holdfast.model.journal.JournalEntry;
import dev.holdfast.model.journal.JournalEvent;
import dev.holdfast.model.postgres.Lsn;
import dev.holdfast.model.postgres.WalPosition;
import dev.holdfast.model.replication.ServerRole;
import dev.holdfast.model.replication.ServerState;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class FailoverReportBuilderTest {

    private static final Instant START = Instant.parse("2026-01-02T03:04:05Z");
    private static final String A = "db-a";
    private static final String B = "db-b";

    private final List<JournalEvent> events = new ArrayList<>();

    private void event(long atMillis, EventType type, long epoch, String primary) {
        event(atMillis, type, epoch, primary, Map.of());
    }

    private void event(long atMillis, EventType type, long epoch, String primary, Map<String, String> more) {
        Map<String, Object> evidence = new HashMap<>(Map.of("epoch", epoch, "primary", primary));
        evidence.put("kind", "AUTOMATIC_FAILOVER");
        evidence.put("operation", "AUTOMATIC_FAILOVER, lost");
        if (type == EventType.FAILOVER_PROMOTING) {
            evidence.put("dataLossSummary", "no acknowledged write");
        }
        evidence.putAll(more);
        events.add(new JournalEvent(
                new Revision(events.size() + 1),
                START.plusMillis(atMillis),
                Optional.empty(),
                JournalEntry.of(type, "failover-service", "test event")
                        .about(new ClusterId("db"), new NodeId(primary))
                        .with(evidence)));
    }

    @Test
    void buildsOneReportWithAllPhases() {
        event(0, EventType.PRIMARY_SUSPECTED, 1, A);
        event(100, EventType.FAILOVER_STARTED, 2, A);
        event(150, EventType.FAILOVER_PROMOTING, 2, B);
        event(350, EventType.PRIMARY_CHANGED, 2, B);
        event(500, EventType.FAILOVER_VERIFYING, 2, B);
        event(510, EventType.FAILOVER_RECOVERING, 2, B);
        event(5000, EventType.FAILOVER_COMPLETED, 2, B);

        assertThat(FailoverReportBuilder.fromEvents(events)).singleElement().satisfies(report -> {
            assertThat(report.id()).isEqualTo("db-failover-2");
            assertThat(report.state()).isEqualTo(FailoverReport.State.COMPLETED);
            assertThat(report.kind()).isEqualTo("AUTOMATIC_FAILOVER");
            assertThat(report.formerPrimary()).contains(new NodeId(A));
            assertThat(report.primary()).contains(new NodeId(B));
            assertThat(report.dataLossSummary()).contains("None");
            assertThat(report.allowDataLoss()).isEmpty();
            assertThat(report.outage()).contains(Duration.ofMillis(510));
            assertThat(report.phases())
                    .extracting(FailoverReport.Phase::name)
                    .containsExactly("detect", "fence", "promote", "route", "verify", "recover");
            assertThat(report.phases())
                    .extracting(phase -> phase.duration().orElseThrow().toMillis())
                    .containsExactly(100L, 50L, 200L, 150L, 10L, 4490L);
            assertThat(report.revisions()).containsExactly(1L, 2L, 3L, 4L, 5L, 6L, 7L);
        });
    }

    @Test
    void serializesDurationsAsWholeMilliseconds() {
        String lostSince = START.minusNanos(1_000_678_000).toString();
        event(0, EventType.PRIMARY_SUSPECTED, 1, A, Map.of("lostSince", lostSince));
        event(100, EventType.FAILOVER_STARTED, 2, A);
        event(510, EventType.FAILOVER_RECOVERING, 2, B);

        assertThat(HoldfastJson.jsonMapper().writeValueAsString(FailoverReportBuilder.fromEvents(events)))
                .contains("\"outage\":\"1510ms\"", "\"duration\":\"1100ms\"");
    }

    /** The former primary is still being cloned when the new primary fails minutes later. */
    @Test
    void failoverDuringRecoveryGetsSeparateReport() {
        event(0, EventType.PRIMARY_SUSPECTED, 1, A);
        event(0, EventType.FAILOVER_STARTED, 2, A);
        lossyPromotion(100, 2, B);
        event(1_000, EventType.FAILOVER_VERIFYING, 2, B);
        event(1_100, EventType.FAILOVER_RECOVERING, 2, B);
        event(240_000, EventType.PRIMARY_SUSPECTED, 2, B);
        event(240_000, EventType.FAILOVER_STARTED, 3, B);
        event(240_100, EventType.FAILOVER_PROMOTING, 3, A);
        event(241_000, EventType.FAILOVER_VERIFYING, 3, A);
        event(241_100, EventType.FAILOVER_RECOVERING, 3, A);
        event(250_000, EventType.FAILOVER_COMPLETED, 3, A);

        List<FailoverReport> reports = FailoverReportBuilder.fromEvents(events);

        assertThat(reports).extracting(FailoverReport::id).containsExactly("db-failover-3", "db-failover-2");
        assertThat(reports)
                .extracting(FailoverReport::state)
                .containsExactly(FailoverReport.State.COMPLETED, FailoverReport.State.INTERRUPTED);
        assertThat(reports)
                .extracting(report -> report.outage().orElseThrow())
                .containsExactly(Duration.ofMillis(1100), Duration.ofMillis(1100));
        assertThat(reports)
                .extracting(report -> report.dataLossSummary().orElseThrow())
                .containsExactly("None", "70 bytes and more");
        assertThat(reports.getLast().endedAt()).contains(START.plusMillis(240_000));
        assertThat(reports.getLast().phases())
                .extracting(FailoverReport.Phase::name)
                .containsExactly("detect", "fence", "promote", "verify", "recover");
    }

    @Test
    void restoreEndsABlockedFailover() {
        event(0, EventType.FAILOVER_STARTED, 2, "a", Map.of());
        event(1000, EventType.FAILOVER_BLOCKED, 2, "a", Map.of());
        event(2000, EventType.CLUSTER_RESTORED, 4, "b", Map.of());
        event(3000, EventType.FAILOVER_STARTED, 5, "b", Map.of());
        event(4000, EventType.FAILOVER_COMPLETED, 5, "c", Map.of());

        assertThat(FailoverReportBuilder.fromEvents(events))
                .extracting(FailoverReport::state)
                .containsExactly(FailoverReport.State.COMPLETED, FailoverReport.State.ABORTED);
    }

    private void lossyPromotion(long atMillis, long epoch, String primary) {
        event(atMillis, EventType.FAILOVER_PROMOTING, epoch, primary, Map.of("dataLossSummary", "70 bytes and more"));
    }

    @Test
    void includesAllowDataLossReasonEvenWithoutLoss() {
        event(0, EventType.FAILOVER_STARTED, 2, A, Map.of("allowDataLoss", "disk failure"));
        event(10, EventType.FAILOVER_PROMOTING, 2, B);

        assertThat(FailoverReportBuilder.fromEvents(events)).singleElement().satisfies(report -> {
            assertThat(report.allowDataLoss()).contains("disk failure");
            assertThat(report.dataLossSummary()).contains("None");
        });
    }

    @Test
    void keepsDataLossOfFirstAttempt() {
        event(0, EventType.FAILOVER_STARTED, 2, A);
        lossyPromotion(10, 2, B);
        event(20, EventType.PRIMARY_CHANGED, 2, B);
        event(30, EventType.PRIMARY_SUSPECTED, 2, B);
        event(40, EventType.FAILOVER_STARTED, 3, B);
        event(50, EventType.FAILOVER_PROMOTING, 3, A);

        assertThat(FailoverReportBuilder.fromEvents(events))
                .singleElement()
                .satisfies(report -> assertThat(report.dataLossSummary()).contains("70 bytes and more"));
    }

    @Test
    void measuresOutageFromFirstSignOfFailure() {
        event(700, EventType.PRIMARY_SUSPECTED, 1, A, Map.of("lostSince", START.toString()));
        event(700, EventType.FAILOVER_STARTED, 2, A);
        event(800, EventType.FAILOVER_VERIFYING, 2, B);
        event(900, EventType.FAILOVER_RECOVERING, 2, B);

        FailoverReport report = FailoverReportBuilder.fromEvents(events).getFirst();

        assertThat(report.outage()).contains(Duration.ofMillis(900));
        assertThat(report.suspectedAt()).contains(START.plusMillis(700));
        assertThat(report.phases().getFirst())
                .isEqualTo(new FailoverReport.Phase("detect", START, Optional.of(Duration.ofMillis(700))));
    }

    @Test
    void attributesLateMeasurementToFailoverThatLostData() {
        event(0, EventType.FAILOVER_STARTED, 2, A);
        event(10, EventType.FAILOVER_PROMOTING, 2, B);
        event(20, EventType.FAILOVER_COMPLETED, 2, B);
        event(30, EventType.FAILOVER_STARTED, 4, B);
        event(40, EventType.FAILOVER_PROMOTING, 4, B);
        dataLossEvent(
                45,
                3,
                A,
                Map.of("bytes", "70", "transactions", "3", "retainedDirectory", "/kept", "rejoinMethod", "cloned"));
        event(50, EventType.FAILOVER_COMPLETED, 4, B);

        List<FailoverReport> reports = FailoverReportBuilder.fromEvents(events);

        assertThat(reports.getLast().dataLossSummary()).contains("70 bytes");
        assertThat(reports.getLast().dataLoss()).singleElement().satisfies(dataLoss -> {
            assertThat(dataLoss.node()).isEqualTo(new NodeId(A));
            assertThat(dataLoss.bytes()).contains(70L);
            assertThat(dataLoss.transactions()).contains(3L);
            assertThat(dataLoss.retainedDirectory()).contains("/kept");
        });
        assertThat(reports.getLast().rejoined())
                .extracting(FailoverReport.RejoinedNode::rejoinMethod)
                .containsExactly("cloned");
        assertThat(reports.getFirst().dataLoss()).isEmpty();
        assertThat(reports.getFirst().dataLossSummary()).contains("None");
        assertThat(reports.getFirst().phases())
                .extracting(phase -> phase.duration().map(Duration::toMillis).orElse(0L))
                .containsExactly(10L, 10L);
    }

    @Test
    void addsLateConsistencyFindingsToReport() {
        event(0, EventType.FAILOVER_STARTED, 2, A);
        event(10, EventType.FAILOVER_PROMOTING, 2, B);
        event(20, EventType.FAILOVER_VERIFYING, 2, B);
        event(30, EventType.FAILOVER_RECOVERING, 2, B);
        event(40, EventType.FAILOVER_COMPLETED, 2, B);
        assertThat(verification()).satisfies(early -> {
            assertThat(early.write()).isEqualTo(FailoverReport.WriteStatus.VERIFIED);
            assertThat(early.checkedAt()).isEmpty();
        });

        ConsistencyFindings found = new ConsistencyFindings(
                List.of(new MemberState(
                        new NodeId(B),
                        HealthStatus.HEALTHY,
                        Optional.of(ServerState.RUNNING),
                        Optional.of(ServerRole.PRIMARY),
                        Optional.of(new WalPosition(2, new Lsn(70))),
                        false)),
                List.of(new ConsistencyCheckResult(
                        "total",
                        ConsistencyCheckResult.Outcome.DIFFERENT,
                        Optional.of(new NodeId("db-c")),
                        Optional.of("10"),
                        Optional.of("9"),
                        Optional.empty())));
        Map<String, Object> evidence = new HashMap<>(found.evidence());
        evidence.put("epoch", 2);
        events.add(new JournalEvent(
                new Revision(events.size() + 1),
                START.plusMillis(50),
                Optional.empty(),
                JournalEntry.of(EventType.CONSISTENCY_CHECK_FAILED, "failover-service", found.describe())
                        .about(new ClusterId("db"), new NodeId(B))
                        .with(evidence)));

        assertThat(FailoverReportBuilder.fromEvents(events).getFirst().state())
                .isEqualTo(FailoverReport.State.CONSISTENCY_CHECK_FAILED);
        assertThat(verification())
                .isEqualTo(new FailoverReport.Verification(
                        FailoverReport.WriteStatus.VERIFIED,
                        Optional.of(START.plusMillis(50)),
                        found.members(),
                        found.checks()));
    }

    @Test
    void reportsFailedWriteVerification() {
        event(0, EventType.FAILOVER_STARTED, 2, A);
        event(10, EventType.FAILOVER_VERIFYING, 2, B);
        event(20, EventType.FAILOVER_BLOCKED, 2, B);

        assertThat(verification().write()).isEqualTo(FailoverReport.WriteStatus.FAILED);
    }

    private FailoverReport.Verification verification() {
        return FailoverReportBuilder.fromEvents(events)
                .getFirst()
                .verification()
                .orElseThrow();
    }

    private void dataLossEvent(long atMillis, long epoch, String formerPrimary, Map<String, Object> more) {
        Map<String, Object> evidence = new HashMap<>(more);
        evidence.put("lostInEpoch", Long.toString(epoch));
        evidence.put("formerPrimary", formerPrimary);
        events.add(new JournalEvent(
                new Revision(events.size() + 1),
                START.plusMillis(atMillis),
                Optional.empty(),
                JournalEntry.of(EventType.DATA_LOSS_MEASURED, "failover-service", "70 bytes")
                        .about(new ClusterId("db"), new NodeId(B))
                        .with(evidence)));
    }

    @Test
    void reportsRejoinWithoutDataLoss() {
        event(0, EventType.FAILOVER_STARTED, 2, A);
        event(10, EventType.FAILOVER_PROMOTING, 2, B);
        event(20, EventType.FAILOVER_COMPLETED, 2, B);
        events.add(new JournalEvent(
                new Revision(events.size() + 1),
                START.plusMillis(30),
                Optional.empty(),
                JournalEntry.of(EventType.FORMER_PRIMARY_REJOINED, "failover-service", "db-a rejoined")
                        .about(new ClusterId("db"), new NodeId(B))
                        .with(Map.of(
                                "replacedInEpoch", "2",
                                "formerPrimary", A,
                                "rejoinMethod", "rewound",
                                "bytes", "70",
                                "transactions", "3",
                                "retainedDirectory", "/kept"))));

        FailoverReport report = FailoverReportBuilder.fromEvents(events).getFirst();

        assertThat(report.dataLossSummary()).contains("None");
        assertThat(report.dataLoss()).isEmpty();
        assertThat(report.rejoined())
                .containsExactly(new FailoverReport.RejoinedNode(
                        new NodeId(A),
                        "rewound",
                        Optional.of(70L),
                        Optional.of(3L),
                        Optional.of("/kept"),
                        START.plusMillis(30)));
    }

    @Test
    void includesFailedAttemptInSameFailover() {
        event(0, EventType.FAILOVER_STARTED, 2, A);
        event(10, EventType.FAILOVER_PROMOTING, 2, B);
        event(20, EventType.FAILOVER_STARTED, 3, B);
        event(30, EventType.FAILOVER_BLOCKED, 3, B);

        assertThat(FailoverReportBuilder.fromEvents(events)).singleElement().satisfies(report -> {
            assertThat(report.id()).isEqualTo("db-failover-2");
            assertThat(report.attempts()).isEqualTo(2);
            assertThat(report.state()).isEqualTo(FailoverReport.State.BLOCKED);
            assertThat(report.outage()).isEmpty();
            assertThat(report.endedAt()).isEmpty();
        });
    }

    @Test
    void ignoresClearedSuspicion() {
        event(0, EventType.PRIMARY_SUSPECTED, 1, A);
        event(10, EventType.PRIMARY_SUSPICION_CLEARED, 1, A);
        event(500, EventType.FAILOVER_STARTED, 2, A);
        event(600, EventType.FAILOVER_CANCELLED, 2, A);
        event(900, EventType.FAILOVER_STARTED, 3, A);

        assertThat(FailoverReportBuilder.fromEvents(events))
                .extracting(FailoverReport::id, FailoverReport::state, FailoverReport::suspectedAt)
                .containsExactly(
                        org.assertj.core.groups.Tuple.tuple(
                                "db-failover-3", FailoverReport.State.RUNNING, Optional.empty()),
                        org.assertj.core.groups.Tuple.tuple(
                                "db-failover-2", FailoverReport.State.CANCELLED, Optional.empty()));
    }

    @Test
    void omitsFailoverWithoutStartEvent() {
        event(0, EventType.PRIMARY_CHANGED, 2, B);
        event(10, EventType.FAILOVER_COMPLETED, 2, B);

        assertThat(FailoverReportBuilder.fromEvents(events)).isEmpty();
    }
}
