package dev.holdfast.failover.promotion;

import static dev.holdfast.failover.promotion.FailoverScenario.A;
import static dev.holdfast.failover.promotion.FailoverScenario.ANY_1;
import static dev.holdfast.failover.promotion.FailoverScenario.B;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.failover.promotion.model.FailoverReadiness.Condition;
import dev.holdfast.failover.promotion.model.FailoverReadiness.DataLoss;
import dev.holdfast.failover.promotion.model.FailoverReadiness.Status;
import dev.holdfast.failover.promotion.model.NodeObservation;
import dev.holdfast.failover.report.FailoverSignals;
import dev.holdfast.model.StoreFixtures;
import dev.holdfast.model.alert.AlertType;
import dev.holdfast.model.alert.Signal;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.postgres.DataLossExposure;
import dev.holdfast.model.postgres.Drift;
import dev.holdfast.model.postgres.NodeConditions;
import dev.holdfast.model.postgres.NodeParameters;
import dev.holdfast.model.postgres.NodeProblem;
import dev.holdfast.model.postgres.ServerParameters;
import dev.holdfast.model.replication.MaintenanceTasks;
import dev.holdfast.model.replication.ServerRole;
import dev.holdfast.model.replication.ServerState;
import dev.holdfast.model.state.ClusterState;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class NodeProblemTest {

    private final FailoverScenario scenario = new FailoverScenario();

    @ParameterizedTest
    @EnumSource
    void everyProblemReachesReadinessAndAlert(NodeProblem.Type type) {
        assertThat(alertSummaries()).isEmpty();
        scenario.withNodeConditions(problem(type), () -> {
            scenario.reportPrimary(A, 1, 100, ANY_1);
            scenario.reportFollowing(B, A, 1, 100);
        });

        assertThat(scenario.readiness().status()).isNotEqualTo(Status.READY);
        assertThat(scenario.readiness().conditions())
                .extracting(Condition::reason)
                .contains("a has a fault", "b has a fault");
        assertThat(alertSummaries()).containsExactly("Node a has a fault.", "Node b has a fault.");
    }

    @Test
    void reportsAnUndeclaredParameterThatAwaitsARestart() {
        NodeParameters parameters = new NodeParameters(
                "", Optional.empty(), List.of(), Map.of(), List.of(), List.of(), List.of("shared_buffers"));
        scenario.reportMaintenance(
                B,
                new NodeObservation.MaintenanceState(
                        Optional.empty(), Optional.empty(), Optional.of(parameters), Set.of()));

        assertThat(alertSummaries()).singleElement().asString().startsWith("Node b has changes to shared_buffers");
    }

    @Test
    void dataLossIsUnknownWhileAuditFails() {
        scenario.withNodeConditions(
                problem(NodeProblem.Type.AUDIT_FAILED), () -> scenario.reportFollowing(B, A, 1, 100));

        assertThat(scenario.readiness().dataLoss()).isEqualTo(DataLoss.UNKNOWN);
    }

    @Test
    void durabilityRiskDoesNotEndWhileAuditFails() {
        scenario.exposure = new DataLossExposure(
                Optional.empty(),
                Optional.empty(),
                List.of(),
                List.of(new Drift(scenario.now, "weak", true, true)),
                NodeConditions.NONE);
        scenario.reportPrimary(A, 1, 100, ANY_1);
        scenario.decide();

        scenario.withNodeConditions(
                problem(NodeProblem.Type.AUDIT_FAILED), () -> scenario.reportPrimary(A, 1, 100, ANY_1));
        assertThat(scenario.decide().record().drift().durabilityRisks()).isNotEmpty();

        scenario.reportPrimary(A, 1, 100, ANY_1);
        assertThat(scenario.decide().record().drift().durabilityRisks()).isEmpty();
    }

    @Test
    void qualifiesReadinessAndFailoverOfClusterWithSubscriptions() {
        NodeConditions subscribed = NodeConditions.NONE.withSubscriptions(List.of("feed"));
        scenario.withNodeConditions(subscribed, () -> scenario.reportPrimary(A, 1, 100, ANY_1));
        assertThat(scenario.readiness().status()).isEqualTo(Status.AT_RISK);
        assertThat(scenario.readiness().dataLoss()).isEqualTo(DataLoss.UNKNOWN);

        // A controller that took over has no report from the primary.
        scenario.failPrimary().reports.remove(A);
        scenario.decide();
        scenario.withNodeConditions(subscribed, () -> scenario.reportDetached(B, 1, 100));
        scenario.reportDetached(FailoverScenario.C, 1, 100);
        assertThat(scenario.decide().events())
                .anyMatch(event ->
                        event.evidence().getOrDefault("dataLossSummary", "").endsWith("no standby has: feed"));
    }

    @Test
    void isNotReadyWithoutRecentReportOfRunningPrimary() {
        scenario.reportStopped(A, ServerRole.PRIMARY, ServerState.UP, false, 0, 0);
        assertThat(scenario.readiness().status()).isEqualTo(Status.AT_RISK);

        scenario.reports.computeIfPresent(
                A, (_, report) -> report.with(new NodeObservation.Freshness(Duration.ofSeconds(6), true)));
        assertThat(scenario.readiness().conditions())
                .extracting(Condition::reason)
                .as("an agent that waits for its server reports late")
                .noneMatch(reason -> reason.contains("unreachable"));

        scenario.markUnreachable(A);
        assertThat(scenario.readiness().conditions())
                .extracting(Condition::reason)
                .singleElement()
                .asString()
                .startsWith("a has an unreachable agent");
        assertThat(scenario.readiness().dataLoss()).isEqualTo(DataLoss.UNKNOWN);
    }

    @Test
    void failoverAfterFailedAuditReportsUnknownLossUntilItCanBeMeasured() {
        NodeConditions failing = problem(NodeProblem.Type.AUDIT_FAILED);
        scenario.withNodeConditions(failing, () -> scenario.reportPrimary(A, 1, 100, ANY_1));
        scenario.decide();
        scenario.reportStopped(A, ServerRole.PRIMARY, ServerState.CRASHED, false, 0, 0);
        scenario.decide();
        scenario.reportDetached(B, 1, 100);
        scenario.reportDetached(FailoverScenario.C, 1, 100);
        assertThat(scenario.decide().events())
                .anyMatch(event ->
                        event.evidence().getOrDefault("dataLossSummary", "").startsWith("unknown"));

        scenario.reportPrimary(B, 2, 110, scenario.record.primaryState().desired());
        scenario.withNodeConditions(failing, () -> scenario.reportFollowing(A, B, 2, 110));
        assertThat(scenario.decide().record().pendingDataLossChecks()).hasSize(1);

        scenario.reportFollowing(A, B, 2, 110);
        assertThat(scenario.decide().record().pendingDataLossChecks()).isEmpty();
    }

    @Test
    void rejectedParametersReachReadinessAndAlertUntilTheDeclarationChanges() {
        scenario.parameters = Map.of("work_mem", "plenty");
        scenario.decide();
        reportParameters(
                B,
                Optional.of(new NodeParameters.RejectedParameters(
                        ServerParameters.digest(scenario.parameters), "invalid")));
        scenario.decide();
        assertThat(scenario.readiness().status()).isEqualTo(Status.AT_RISK);
        assertThat(alertSummaries()).containsExactly("Node b rejected the parameters: invalid.");

        scenario.parameters = Map.of();
        scenario.decide();
        assertThat(scenario.readiness().status()).isEqualTo(Status.READY);
    }

    @Test
    void rolloutIsNotDoneWhileAServerCannotBeQueried() {
        scenario.parameters = Map.of("work_mem", "8MB");
        scenario.decide();
        scenario.reportStopped(B, ServerRole.STANDBY, ServerState.UP, false, 0, 0);
        scenario.members.forEach(member -> reportParameters(member.id(), Optional.empty()));
        assertThat(scenario.decide()
                        .record()
                        .maintenanceTasks()
                        .rollout()
                        .orElseThrow()
                        .stage())
                .isEqualTo(MaintenanceTasks.Rollout.Stage.RUNNING);

        scenario.reportFollowing(B, A, 1, 100);
        reportParameters(B, Optional.empty());
        assertThat(scenario.decide()
                        .record()
                        .maintenanceTasks()
                        .rollout()
                        .orElseThrow()
                        .stage())
                .isEqualTo(MaintenanceTasks.Rollout.Stage.DONE);
    }

    private void reportParameters(NodeId node, Optional<NodeParameters.RejectedParameters> rejected) {
        NodeParameters parameters = new NodeParameters(
                ServerParameters.digest(scenario.parameters),
                rejected,
                List.of(),
                Map.of(),
                List.of(),
                List.of(),
                List.of());
        scenario.reportMaintenance(
                node,
                new NodeObservation.MaintenanceState(
                        Optional.empty(), Optional.empty(), Optional.of(parameters), Set.of()));
    }

    private static NodeConditions problem(NodeProblem.Type type) {
        return NodeConditions.NONE.withProblems(List.of(new NodeProblem(type, "has a fault")));
    }

    private List<String> alertSummaries() {
        ClusterState.ClusterSnapshot cluster = ClusterState.ClusterSnapshot.of(
                StoreFixtures.cluster("db"),
                scenario.members.stream()
                        .map(member -> StoreFixtures.node(member.id().value(), "db", "eu", "a"))
                        .toList(),
                List.of(),
                Optional.empty());
        return new FailoverSignals(cluster, scenario.readiness(), scenario.reports, Map.of())
                .toSignals().stream()
                        .filter(signal -> signal.rule() == AlertType.NODE_PROBLEM && signal.value() > 0)
                        .map(Signal::summary)
                        .toList();
    }
}
