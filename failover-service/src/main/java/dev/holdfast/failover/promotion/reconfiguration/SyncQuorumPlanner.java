package dev.holdfast.failover.promotion.reconfiguration;

import dev.holdfast.failover.promotion.model.NodeObservation;
import dev.holdfast.failover.promotion.model.NodeObservation.Sender;
import dev.holdfast.failover.promotion.safety.FailoverConditions;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.policy.FailoverPolicy.OnStandbyLoss;
import dev.holdfast.model.postgres.Lsn;
import dev.holdfast.model.replication.ActiveFailover;
import dev.holdfast.model.replication.FailoverPhase;
import dev.holdfast.model.replication.PrimaryState;
import dev.holdfast.model.replication.Rejection;
import dev.holdfast.model.replication.SyncQuorum;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Adapts the synchronous quorum to the available standbys. The guarantee is weakened before PostgreSQL is reconfigured.
 * It is strengthened only after the stronger settings are in effect throughout the primary, and all writes acknowledged
 * under the old settings have reached enough standbys of the new ones.
 */
public record SyncQuorumPlanner(FailoverConditions conditions) {

    /** Returns the state after the next step toward the desired quorum; the same state if nothing has to change. */
    public PrimaryState nextPrimaryState() {
        PrimaryState primaryState = conditions.primaryState();
        Optional<NodeObservation> primary =
                conditions.freshReportInEpoch(conditions.primary()).filter(NodeObservation::isPrimary);
        if (primary.isEmpty() || primary.get().sender().isEmpty() || !primaryState.confirmed()) {
            return primaryState;
        }
        Set<NodeId> healthy = healthyStandbys(primary.get().sender().get());
        PrimaryState next = nextSettings(primary.get(), healthy);
        // Like the quorum, they are kept if all standbys disconnect, which a failing primary can report last.
        Set<NodeId> potential = new HashSet<>(healthy.isEmpty() ? primaryState.potentialStandbys() : healthy);
        potential.retainAll(conditions.nodesInPrimaryDomain());
        potential.removeAll(next.desired().standbys());
        return next.withPotentialStandbys(next.desired().guaranteesNothing() ? Set.of() : potential);
    }

    private PrimaryState nextSettings(NodeObservation primary, Set<NodeId> healthy) {
        PrimaryState primaryState = conditions.primaryState();
        if (!primaryState.guaranteed().equals(primaryState.desired())
                && conditions.rules().canGuaranteeDesiredQuorum(primaryState, primary)) {
            return primaryState.withSettings(
                    primaryState.desired(), primaryState.desired(), primaryState.desiredSinceStep());
        }
        SyncQuorum desired = desiredQuorum(healthy);
        if (desired.equals(primaryState.desired())) {
            return primaryState;
        }
        SyncQuorum next = desired;
        if (!desired.implies(primaryState.guaranteed())
                && !primaryState.guaranteed().implies(desired)) {
            // Neither setting implies the other, so go through a weaker one that both imply.
            next = desired.commonGuarantee(primaryState.guaranteed());
        }
        if (next.equals(primaryState.desired())) {
            return primaryState;
        }
        SyncQuorum guaranteed = conditions.rules().guaranteeDuringChange(next, primaryState.guaranteed());
        return primaryState.withSettings(
                guaranteed, next, conditions.record().fencingToken().step() + 1);
    }

    /** Returns why the primary cannot be configured to acknowledge commits without a standby. */
    public Optional<Rejection> degradeRejection() {
        if (conditions.record().phase() == FailoverPhase.FENCING
                || !conditions.primaryState().confirmed()) {
            return conditions.rejections().inProgressRejection();
        }
        if (conditions.freshReport(conditions.primary()).isEmpty()) {
            return Optional.of(new Rejection(
                    Rejection.Code.AGENT_UNREACHABLE,
                    "the agent of the primary " + conditions.primary() + " is unreachable"));
        }
        // Degrading gives up the proof that a lossless failover and the rollback check need.
        return senderReport().isPresent()
                        && conditions.writesStalledFor(conditions.primary()).isEmpty()
                ? Optional.empty()
                : Optional.of(
                        new Rejection(
                                Rejection.Code.PRIMARY_UNHEALTHY,
                                conditions.primary()
                                        + " is not running as the primary with its synchronous settings in effect, or cannot write"));
    }

    /** Returns whether commits wait because too few synchronous standbys are connected to the primary. */
    public boolean lacksStandbys() {
        SyncQuorum desired = conditions.primaryState().desired();
        return senderReport()
                .filter(sender -> desired.standbys().stream()
                                .filter(sender.flushed()::containsKey)
                                .count()
                        < desired.required())
                .isPresent();
    }

    private Optional<Sender> senderReport() {
        return conditions
                .freshReportInEpoch(conditions.primary())
                .filter(NodeObservation::isPrimary)
                .flatMap(NodeObservation::sender);
    }

    /**
     * Returns the settings of a degraded primary. They are stored before PostgreSQL is reconfigured, which stops
     * automatic failover.
     */
    public PrimaryState degradedPrimaryState() {
        return conditions
                .primaryState()
                .withSettings(
                        SyncQuorum.NONE,
                        SyncQuorum.NONE,
                        conditions.record().fencingToken().step() + 1);
    }

    /** After a promotion, running standbys get time to connect. */
    private boolean degradesAutomatically() {
        return conditions.policy().onStandbyLoss() == OnStandbyLoss.DEGRADE
                && (conditions.hasPhaseLasted(conditions.policy().timing().promote())
                        || (!conditions.isSwitchover()
                                && conditions.otherNodes().stream().allMatch(this::isOutOfQuorum)));
    }

    private boolean isOutOfQuorum(NodeId node) {
        return conditions.isDelayed(node)
                || conditions
                        .freshReport(node)
                        .filter(report -> !report.isDown())
                        .isEmpty();
    }

    /** Without a connected standby the settings stay and commits wait, unless the policy is to degrade. */
    private SyncQuorum desiredQuorum(Set<NodeId> healthy) {
        boolean hasNoSyncStandbys = conditions.primaryState().desired().guaranteesNothing();
        boolean leased = conditions
                .primaryState()
                .lease()
                .filter(PrimaryState.Lease::acquired)
                .isPresent();
        if (conditions.usesFenceHook() || (conditions.isDeclaredAsync() && (leased || hasNoSyncStandbys))) {
            return SyncQuorum.NONE;
        }
        if (healthy.isEmpty()) {
            return degradesAutomatically()
                    ? SyncQuorum.NONE
                    : conditions.primaryState().desired();
        }
        int required = Math.min(conditions.policy().synchronousStandbys(), healthy.size());
        List<NodeId> local = conditions.nodesInPrimaryDomain();
        Set<NodeId> standbys = selectStandbys(healthy, local, required);
        if (required == conditions.policy().synchronousStandbys()) {
            returningFormerPrimary().filter(node -> !local.contains(node)).ifPresent(standbys::add);
        }
        return new SyncQuorum(required, standbys);
    }

    /**
     * Selects the standbys outside the primary's failure domain. If they are fewer than {@code required}, local standbys
     * make up only the difference, so that each commit still leaves the domain. If there are none, all local standbys
     * are selected.
     */
    private Set<NodeId> selectStandbys(Set<NodeId> healthy, List<NodeId> local, int required) {
        Set<NodeId> selected = new HashSet<>(healthy);
        local.forEach(selected::remove);
        Set<NodeId> current = conditions.primaryState().desired().standbys();
        local.stream()
                .filter(healthy::contains)
                .sorted(Comparator.comparing((NodeId node) -> !current.contains(node))
                        .thenComparing(Comparator.naturalOrder()))
                .limit(selected.isEmpty() ? local.size() : Math.max(0, required - selected.size()))
                .forEach(selected::add);
        return selected;
    }

    /** Returns the connected standbys that may be in the quorum. */
    private Set<NodeId> healthyStandbys(Sender sender) {
        Set<NodeId> healthy = new HashSet<>();
        for (NodeId node : conditions.otherNodes()) {
            boolean isMember = conditions.primaryState().desired().standbys().contains(node)
                    || conditions.primaryState().potentialStandbys().contains(node);
            Lsn flushed = sender.flushed().get(node);
            boolean caughtUp = isMember || (flushed != null && !flushed.isBefore(sender.since()));
            if (flushed != null
                    && caughtUp
                    && !conditions.isDelayed(node)
                    && !conditions.record().pendingReinit().contains(node)) {
                healthy.add(node);
            }
        }
        return healthy;
    }

    /** Keeps the former primary of a switchover in the quorum, because it returns too soon to justify a change. */
    private Optional<NodeId> returningFormerPrimary() {
        return conditions
                .record()
                .activeFailover()
                .filter(failover -> failover.kind() == ActiveFailover.Kind.SWITCHOVER)
                .map(ActiveFailover::formerPrimary)
                .filter(conditions.primaryState().desired().standbys()::contains)
                .filter(node -> conditions.freshReport(node).isPresent())
                .filter(node ->
                        !conditions.hasPhaseLasted(conditions.policy().timing().promote()));
    }
}
