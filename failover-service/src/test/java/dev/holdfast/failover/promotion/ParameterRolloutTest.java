package dev.holdfast.failover.promotion;

import static dev.holdfast.failover.promotion.FailoverScenario.A;
import static dev.holdfast.failover.promotion.FailoverScenario.B;
import static dev.holdfast.failover.promotion.FailoverScenario.C;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.failover.promotion.model.Member;
import dev.holdfast.failover.promotion.model.NodeCommand;
import dev.holdfast.failover.promotion.model.NodeObservation;
import dev.holdfast.failover.promotion.model.OperatorRequest;
import dev.holdfast.model.backup.BackupSettings;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.id.RegionId;
import dev.holdfast.model.journal.EventType;
import dev.holdfast.model.postgres.Lsn;
import dev.holdfast.model.postgres.NodeConditions;
import dev.holdfast.model.postgres.NodeParameters;
import dev.holdfast.model.postgres.ReplicationSlot;
import dev.holdfast.model.postgres.ServerParameters;
import dev.holdfast.model.replication.FailoverPhase;
import dev.holdfast.model.replication.MaintenanceTasks;
import dev.holdfast.model.replication.MaintenanceTasks.Rollout.Stage;
import dev.holdfast.model.replication.PrimaryRecord;
import dev.holdfast.model.replication.SyncQuorum;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the parameter rollout with fake servers that apply commands and restart immediately. */
class ParameterRolloutTest {

    private static final int MAX_STEPS = 60;

    private static final Set<String> REQUIRE_RESTART = Set.of("max_connections", "shared_buffers", "archive_mode");

    /** A server's configured and effective parameters. */
    private static final class FakeServer {
        private Map<String, String> written = Map.of();
        private Map<String, String> inEffect = Map.of();
        private Optional<NodeParameters.RejectedParameters> rejected = Optional.empty();
        private Optional<String> lastRestartId = Optional.empty();
        private boolean restartHasNoEffect;
        private List<String> overridden = List.of();

        long maxConnections() {
            return Long.parseLong(inEffect.getOrDefault("max_connections", "100"));
        }

        List<String> pending() {
            return REQUIRE_RESTART.stream()
                    .filter(name -> !Objects.equals(written.get(name), inEffect.get(name)))
                    .filter(name -> !effective(written, name).equals(effective(inEffect, name)))
                    .sorted()
                    .toList();
        }

        private static String effective(Map<String, String> parameters, String name) {
            return parameters.getOrDefault(name, name.equals("max_connections") ? "100" : "off");
        }
    }

    private final FailoverScenario failoverScenario = new FailoverScenario();
    private final Map<NodeId, FakeServer> servers =
            new HashMap<>(Map.of(A, new FakeServer(), B, new FakeServer(), C, new FakeServer()));
    private final List<String> history = new ArrayList<>();
    private Map<String, String> declared = Map.of();
    private String invalidParameter = "";

    @BeforeEach
    void reportInitialState() {
        report();
    }

    private FakeServer server(NodeId node) {
        return Objects.requireNonNull(servers.get(node));
    }

    private void report() {
        SyncQuorum desired = failoverScenario.record.primaryState().desired();
        List.of(B, C).forEach(node -> failoverScenario.reportFollowing(node, A, 1, 100));
        // Both standbys are always caught up, so the quorum can be restored.
        failoverScenario.reportPrimary(
                A,
                1,
                100,
                new NodeObservation.Sender(
                        desired,
                        Lsn.ZERO,
                        Map.of(
                                B, new Lsn(100),
                                C, new Lsn(100))));
        servers.forEach((node, server) -> {
            NodeParameters parameters = new NodeParameters(
                    ServerParameters.digest(server.written),
                    server.rejected,
                    server.pending(),
                    Map.of("max_connections", server.maxConnections()),
                    server.overridden,
                    List.of("work_mem for role shop"),
                    List.of("shared_buffers"));
            failoverScenario.reportMaintenance(
                    node,
                    new NodeObservation.MaintenanceState(
                            Optional.empty(), server.lastRestartId, Optional.of(parameters), Set.of()));
        });
    }

    private FailoverDecision decide() {
        failoverScenario.parameters = declared;
        return failoverScenario.decide();
    }

    private void execute(NodeCommand nodeCommand) {
        FakeServer server = server(nodeCommand.node());
        if (nodeCommand instanceof NodeCommand.Configure configure) {
            if (configure.parameters().containsKey(invalidParameter)) {
                server.rejected = Optional.of(new NodeParameters.RejectedParameters(
                        ServerParameters.digest(configure.parameters()), invalidParameter + " is invalid"));
                history.add(nodeCommand.node() + " rejects");
                return;
            }
            server.written = configure.parameters();
            server.rejected = Optional.empty();
            Map<String, String> next = new HashMap<>(configure.parameters());
            REQUIRE_RESTART.forEach(name -> {
                next.remove(name);
                Optional.ofNullable(server.inEffect.get(name)).ifPresent(value -> next.put(name, value));
            });
            server.inEffect = next;
            assertThat("on".equals(next.get("archive_mode")) && !next.containsKey("archive_command"))
                    .as("a server that archives without a command keeps all WAL")
                    .isFalse();
            history.add(nodeCommand.node() + " has " + configure.parameters().getOrDefault("max_connections", "none"));
        } else if (nodeCommand instanceof NodeCommand.Restart restart
                && !server.lastRestartId.equals(Optional.of(restart.id()))) {
            server.lastRestartId = Optional.of(restart.id());
            restart(nodeCommand.node());
        }
    }

    private void restart(NodeId node) {
        if (!server(node).restartHasNoEffect) {
            server(node).inEffect = server(node).written;
        }
        history.add(node + " restarts");
        assertThat(List.of(server(B).maxConnections(), server(C).maxConnections()))
                .as("a standby with a lower limit than its primary cannot replay WAL")
                .allMatch(value -> value >= server(A).maxConnections());
    }

    private List<EventType> runToCompletion() {
        List<EventType> types = new ArrayList<>();
        for (int step = 0; step < MAX_STEPS; step++) {
            report();
            FailoverDecision decision = decide();
            decision.events().forEach(event -> types.add(event.type()));
            decision.commands().forEach(this::execute);
            failoverScenario.advanceClock(Duration.ofMillis(250));
        }
        return types;
    }

    @Test
    void isNotDoneWhileAServerOverridesADeclaredValue() {
        declared = Map.of("work_mem", "8MB");
        server(B).overridden = List.of("work_mem in postgresql.auto.conf");
        assertThat(runToCompletion()).doesNotContain(EventType.PARAMETERS_ROLLED_OUT);
        assertThat(stage()).isEqualTo(Stage.RUNNING);
        assertThat(server(A).written).isEqualTo(declared);

        server(B).overridden = List.of();
        runToCompletion();
        assertThat(stage()).isEqualTo(Stage.DONE);
    }

    private Stage stage() {
        return failoverScenario
                .record
                .maintenanceTasks()
                .rollout()
                .map(MaintenanceTasks.Rollout::stage)
                .orElseThrow();
    }

    @Test
    void changesNothingWithoutDeclaredParameters() {
        assertThat(runToCompletion()).isEmpty();
        assertThat(history).isEmpty();
    }

    @Test
    void configuresStandbysOneAtATimeAndPrimaryLast() {
        declared = Map.of("work_mem", "8MB");

        List<EventType> types = runToCompletion();

        assertThat(history).containsExactly("b has none", "c has none", "a has none");
        assertThat(types).containsExactly(EventType.PARAMETERS_ROLLOUT_STARTED, EventType.PARAMETERS_ROLLED_OUT);
        assertThat(stage()).isEqualTo(Stage.DONE);
        assertThat(decide().hasChanges()).isFalse();
    }

    @Test
    void raisesLimitOnPrimaryAfterAllStandbysRestart() {
        declared = Map.of("max_connections", "200");

        runToCompletion();

        assertThat(history).containsExactly("b has 200", "b restarts", "c has 200", "c restarts", "a has 200");
        assertThat(stage()).as("the primary awaits its restart").isEqualTo(Stage.RUNNING);

        restart(A);
        runToCompletion();
        assertThat(stage()).isEqualTo(Stage.DONE);
        assertThat(server(A).maxConnections()).isEqualTo(200);
    }

    @Test
    void lowersLimitOnStandbysAfterPrimaryRestarts() {
        declared = Map.of("max_connections", "200");
        runToCompletion();
        restart(A);
        runToCompletion();
        history.clear();

        declared = Map.of("max_connections", "50");
        runToCompletion();
        assertThat(history).containsExactly("a has 50");
        restart(A);
        runToCompletion();

        assertThat(history)
                .containsExactly("a has 50", "a restarts", "b has 50", "b restarts", "c has 50", "c restarts");
        assertThat(stage()).isEqualTo(Stage.DONE);
    }

    private Optional<OperatorRequest> primaryUpdate() {
        return new FailoverDecider().primaryUpdate(failoverScenario.snapshot());
    }

    @Test
    void switchesOverOnlyWhileAllStandbysAreUpdatedAndFailoverIsNotPaused() {
        declared = Map.of("max_connections", "200");
        while (server(A).written.isEmpty()) {
            assertThat(primaryUpdate()).isEmpty();
            report();
            decide().commands().forEach(this::execute);
        }
        runToCompletion();
        assertThat(primaryUpdate()).containsInstanceOf(OperatorRequest.Switchover.class);

        failoverScenario.paused = true;
        assertThat(primaryUpdate()).isEmpty();
        failoverScenario.paused = false;
        failoverScenario.markUnreachable(C);
        assertThat(primaryUpdate()).isEmpty();
    }

    @Test
    void repeatsAbortedSwitchoverTwiceAfterAMinute() {
        declared = Map.of("shared_buffers", "1GB");
        runToCompletion();
        for (int attempt = 0; attempt < 3; attempt++) {
            PrimaryRecord before = failoverScenario.record;
            failoverScenario.request = primaryUpdate();
            assertThat(decide().record().phase()).isEqualTo(FailoverPhase.FENCING);
            failoverScenario.record = before.with(failoverScenario.record.maintenanceTasks())
                    .transitionTo(FailoverPhase.STEADY, failoverScenario.now, Optional.empty());
            assertThat(primaryUpdate()).isEmpty();
            failoverScenario.advanceClock(Duration.ofMinutes(1));
            report();
        }
        assertThat(primaryUpdate()).isEmpty();
    }

    @Test
    void restartsPrimaryInPlaceToLowerLimit() {
        declared = Map.of("max_connections", "50");
        runToCompletion();

        failoverScenario.request = primaryUpdate();
        runToCompletion();

        assertThat(history)
                .containsSubsequence("a has 50", "a restarts", "b has 50", "b restarts", "c has 50", "c restarts");
        assertThat(stage()).isEqualTo(Stage.DONE);
    }

    @Test
    void keepsPrimaryInItsRegion() {
        declared = Map.of("shared_buffers", "1GB");
        runToCompletion();

        moveToOtherRegion(B);
        assertThat(primaryUpdate().flatMap(OperatorRequest::promotionTarget)).contains(C);
        moveToOtherRegion(C);
        assertThat(primaryUpdate()).containsInstanceOf(OperatorRequest.Restart.class);
    }

    private void moveToOtherRegion(NodeId node) {
        failoverScenario.members.replaceAll(member -> member.id().equals(node)
                ? new Member(node, new RegionId("remote"), member.zone(), member.priority() + 1, false)
                : member);
    }

    @Test
    void keepsRemovedLimitOnStandbysUntilPrimaryRestarts() {
        declared = Map.of("max_connections", "200");
        runToCompletion();
        restart(A);
        runToCompletion();

        declared = Map.of();
        runToCompletion();
        restart(A);
        runToCompletion();

        assertThat(servers.values()).allMatch(server -> server.maxConnections() == 100);
        assertThat(stage()).isEqualTo(Stage.DONE);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void discardsWalUntilRestartWhenArchivingIsRemoved(boolean declaresOff) {
        declared = BackupSettings.PARAMETERS;
        runToCompletion();
        restart(A);
        runToCompletion();

        declared = declaresOff ? Map.of("archive_mode", "off") : Map.of();
        runToCompletion();

        assertThat(List.of(server(B).inEffect, server(C).inEffect)).containsOnly(declared);
        assertThat(server(A).inEffect).containsEntry("archive_mode", "on").containsEntry("archive_command", "true");
        assertThat(stage()).isEqualTo(Stage.RUNNING);

        restart(A);
        runToCompletion();

        assertThat(server(A).written).isEqualTo(declared);
        assertThat(stage()).isEqualTo(Stage.DONE);
    }

    @Test
    void neverAppliesRejectedParametersToPrimary() {
        declared = Map.of("wrok_mem", "8MB");
        invalidParameter = "wrok_mem";

        List<EventType> types = runToCompletion();

        assertThat(history).containsExactly("b rejects");
        assertThat(types).containsExactly(EventType.PARAMETERS_ROLLOUT_STARTED, EventType.PARAMETERS_REJECTED);
        assertThat(stage()).isEqualTo(Stage.STOPPED);
        assertThat(failoverScenario
                        .record
                        .maintenanceTasks()
                        .rollout()
                        .orElseThrow()
                        .detail())
                .contains("b rejected the parameters", "wrok_mem");

        declared = Map.of("work_mem", "8MB");
        runToCompletion();
        assertThat(stage()).isEqualTo(Stage.DONE);
        assertThat(server(A).written).isEqualTo(declared);
    }

    @Test
    void retriesRestartAbortedByFailover() {
        declared = Map.of("max_connections", "200");
        Optional<MaintenanceTasks.Restart> requested = Optional.empty();
        while (requested.isEmpty()) {
            report();
            decide().commands().stream()
                    .filter(nodeCommand -> nodeCommand instanceof NodeCommand.Configure)
                    .forEach(this::execute);
            requested = failoverScenario.record.maintenanceTasks().pendingRestart(B);
        }
        MaintenanceTasks.Restart aborted =
                requested.get().withFinalState(MaintenanceTasks.Restart.State.ABORTED, "a failover began");
        failoverScenario.record = failoverScenario.record.with(
                failoverScenario.record.maintenanceTasks().withRestart(B, aborted));

        runToCompletion();

        assertThat(history).contains("b restarts", "c restarts", "a has 200");
    }

    @Test
    void synchronizesSlotsUntilAStandbyHasDroppedThoseOfAnUpgrade() {
        declared = Map.of("sync_replication_slots", "on");
        runToCompletion();
        ReplicationSlot copy = new ReplicationSlot(
                ReplicationSlot.UPGRADE_PREFIX + "0_5",
                ReplicationSlot.Kind.LOGICAL,
                true,
                true,
                false,
                false,
                0,
                Optional.empty());

        declared = Map.of();
        failoverScenario.withNodeConditions(
                NodeConditions.NONE.withReplicationSlots(Optional.of(List.of(copy))), this::runToCompletion);
        assertThat(server(B).written).containsKey("sync_replication_slots");
        assertThat(server(A).written).isEmpty();

        runToCompletion();
        assertThat(server(B).written).isEmpty();
        assertThat(stage()).isEqualTo(Stage.DONE);
    }

    @Test
    void stopsIfRestartHasNoEffect() {
        declared = Map.of("max_connections", "200");
        server(B).restartHasNoEffect = true;

        assertThat(runToCompletion()).contains(EventType.PARAMETERS_REJECTED);

        assertThat(stage()).isEqualTo(Stage.STOPPED);
        assertThat(failoverScenario
                        .record
                        .maintenanceTasks()
                        .rollout()
                        .orElseThrow()
                        .detail())
                .contains("did not take effect after the restart of b", "max_connections");
        assertThat(history).containsOnlyOnce("b restarts");
    }

    @Test
    void restartsAStandbyAgainThatWasReplacedUnderItsId() {
        rollOutArchiving();

        servers.put(B, new FakeServer());

        assertThat(runToCompletion()).doesNotContain(EventType.PARAMETERS_REJECTED);
        assertThat(server(B).inEffect).isEqualTo(declared);
        assertThat(stage()).isEqualTo(Stage.DONE);
    }

    @Test
    void resumesForAPrimaryThatWasPromotedBeforeItsRestart() {
        rollOutArchiving();

        servers.put(A, new FakeServer());
        runToCompletion();

        assertThat(stage()).isEqualTo(Stage.RUNNING);
        assertThat(primaryUpdate()).containsInstanceOf(OperatorRequest.Switchover.class);
    }

    @Test
    void doesNotInterruptThePrimaryForAnOverride() {
        rollOutArchiving();

        server(A).inEffect = Map.of();
        server(A).overridden = List.of("archive_mode in postgresql.auto.conf");
        runToCompletion();

        assertThat(primaryUpdate()).isEmpty();
    }

    private void rollOutArchiving() {
        declared = Map.of("archive_mode", "on", "archive_command", "true");
        runToCompletion();
        restart(A);
        runToCompletion();
        assertThat(stage()).isEqualTo(Stage.DONE);
    }

    @Test
    void skipsPrimaryWhileNoStandbyIsReachable() {
        declared = Map.of("work_mem", "8MB");
        servers.remove(B);
        servers.remove(C);
        for (int step = 0; step < MAX_STEPS; step++) {
            report();
            failoverScenario.markUnreachable(B);
            failoverScenario.markUnreachable(C);
            decide().commands().forEach(this::execute);
        }
        assertThat(server(A).written).isEmpty();
    }
}
