package dev.holdfast.failover.promotion;

import static dev.holdfast.failover.promotion.FailoverScenario.A;
import static dev.holdfast.failover.promotion.FailoverScenario.B;
import static dev.holdfast.failover.promotion.FailoverScenario.C;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.failover.promotion.model.NodeCommand;
import dev.holdfast.failover.promotion.model.NodeObservation;
import dev.holdfast.failover.promotion.model.NodeObservation.Sender;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.postgres.Lsn;
import dev.holdfast.model.postgres.SlotName;
import dev.holdfast.model.replication.PrimaryRecord;
import dev.holdfast.model.replication.ServerRole;
import dev.holdfast.model.replication.ServerState;
import dev.holdfast.model.replication.SyncQuorum;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** Tests adding and removing standbys. */
class MembershipTest {

    private static final NodeId D = new NodeId("d");
    private static final SyncQuorum ALL = new SyncQuorum(1, Set.of(B, C, D));
    private static final SyncQuorum WITHOUT_C = new SyncQuorum(1, Set.of(B));

    private final FailoverScenario failoverScenario = new FailoverScenario();

    /** Reports a primary that has slots for these standbys, all of which are caught up. */
    private void reportPrimaryWith(SyncQuorum effective, NodeId... standbys) {
        Map<NodeId, Lsn> flushed = new HashMap<>();
        for (NodeId standby : standbys) {
            flushed.put(standby, new Lsn(100));
        }
        failoverScenario.reportPrimary(A, 1, 100, new Sender(effective, Lsn.ZERO, flushed));
        failoverScenario.reportMaintenance(
                A,
                new NodeObservation.MaintenanceState(
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty(),
                        flushed.keySet().stream().map(SlotName::of).collect(Collectors.toSet())));
    }

    @Test
    void newStandbyJoinsQuorumOnlyAfterCatchingUp() {
        failoverScenario.members.add(FailoverScenario.member(D));
        failoverScenario.reportStopped(D, ServerRole.STANDBY, ServerState.ABSENT, false, 0, 0);
        FailoverDecision declared = failoverScenario.decide();
        assertThat(declared.commands())
                .contains(new NodeCommand.Follow(D, declared.record().fencingToken(), A));
        assertThat(declared.record().primaryState().desired().standbys()).doesNotContain(D);

        failoverScenario.reportFollowing(D, A, 1, 100);
        reportPrimaryWith(FailoverScenario.ANY_1, B, C, D);
        FailoverDecision streams = failoverScenario.decide();
        // The new quorum is weaker, so the guarantee is stored before PostgreSQL is reconfigured.
        assertThat(streams.record().primaryState().guaranteed()).isEqualTo(ALL);
        assertThat(streams.commands())
                .contains(new NodeCommand.Synchronize(A, streams.record().fencingToken(), ALL));
    }

    @Test
    void doesNotGuaranteeQuorumBeforeStandbyConnects() {
        failoverScenario.record = PrimaryRecord.initial(A, 1, FailoverScenario.ANY_1, failoverScenario.now);
        reportPrimaryWith(FailoverScenario.ANY_1);
        assertThat(failoverScenario
                        .decide()
                        .record()
                        .primaryState()
                        .guaranteed()
                        .guaranteesNothing())
                .isTrue();

        reportPrimaryWith(FailoverScenario.ANY_1, B);
        assertThat(failoverScenario.decide().record().primaryState().guaranteed())
                .isEqualTo(FailoverScenario.ANY_1);
    }

    @Test
    void dropsSlotOnlyAfterRemovedStandbyLeavesQuorum() {
        failoverScenario.members.removeIf(member -> member.id().equals(C));
        reportPrimaryWith(FailoverScenario.ANY_1, B, C);

        FailoverDecision removed = failoverScenario.decide();
        assertThat(removed.record().primaryState().desired()).isEqualTo(WITHOUT_C);
        assertThat(removed.record().primaryState().guaranteed()).isEqualTo(FailoverScenario.ANY_1);
        assertThat(removed.commands())
                .contains(new NodeCommand.Synchronize(A, removed.record().fencingToken(), WITHOUT_C));
        assertThat(removed.commands()).noneMatch(nodeCommand -> nodeCommand instanceof NodeCommand.DropSlots);

        reportPrimaryWith(WITHOUT_C, B, C);
        FailoverDecision narrowed = failoverScenario.decide();
        assertThat(narrowed.record().primaryState().guaranteed()).isEqualTo(WITHOUT_C);
        assertThat(narrowed.commands())
                .contains(new NodeCommand.DropSlots(A, narrowed.record().fencingToken(), Set.of("holdfast_c")));

        reportPrimaryWith(WITHOUT_C, B);
        assertThat(failoverScenario.decide().commands())
                .noneMatch(nodeCommand -> nodeCommand instanceof NodeCommand.DropSlots);
    }

    @Test
    void keepsLastConnectedStandbyInQuorumAfterRemoval() {
        failoverScenario.members.removeIf(member -> member.id().equals(C));
        failoverScenario.markUnreachable(B);
        reportPrimaryWith(FailoverScenario.ANY_1, C);

        FailoverDecision decision = failoverScenario.decide();

        assertThat(decision.record().primaryState().desired()).isEqualTo(FailoverScenario.ANY_1);
        assertThat(decision.commands()).noneMatch(nodeCommand -> nodeCommand instanceof NodeCommand.DropSlots);
    }

    @Test
    void dropsNoSlotDuringFailover() {
        FailoverScenario failing = FailoverScenario.promoting();
        failing.members.removeIf(member -> member.id().equals(C));
        assertThat(failing.decide().commands()).noneMatch(nodeCommand -> nodeCommand instanceof NodeCommand.DropSlots);
    }
}
