package dev.holdfast.failover.promotion.safety;

import dev.holdfast.failover.promotion.model.FailoverEvent;
import dev.holdfast.failover.promotion.model.NodeCommand;
import dev.holdfast.failover.promotion.model.NodeObservation;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.journal.EventType;
import dev.holdfast.model.postgres.WalPosition;
import dev.holdfast.model.replication.ActiveFailover.CatchingUp;
import dev.holdfast.model.replication.PrimaryRecord;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Lets a standby stream missing WAL from another standby when no eligible node has every acknowledged write. This
 * happens if the most advanced standby is ineligible or an operator chose another target. A standby with failover
 * slots catches up in the same way, so that it can be preferred. Both have already detached
 * from the old primary and do not follow it again in this epoch, so the fencing proof stays valid during the catch-up.
 */
public record StandbyCatchUp(FailoverConditions conditions) {

    /** Returns the record with the updated catch-up state. */
    public PrimaryRecord advance(List<FailoverEvent> events) {
        PrimaryRecord record = conditions.record();
        Optional<CatchingUp> next = nextCatchUp();
        if (next.isEmpty() || next.equals(conditions.currentCatchUp())) {
            return record;
        }
        events.add(new FailoverEvent(EventType.STANDBY_CATCHING_UP, describe(next.get()), conditions.evidence()));
        return record.with(record.activeFailover().map(activeFailover -> activeFailover.withCatchingUp(next)));
    }

    public static String describe(CatchingUp current) {
        return current.source()
                .map(source ->
                        current.node() + " is streaming missing WAL from " + source + " up to LSN " + current.end())
                .orElse(current.node() + " is detaching again and will be promoted if it has reached LSN "
                        + current.end());
    }

    /** Returns the next command for a standby that must detach from the old primary; empty if none is needed. */
    public Optional<NodeCommand> detachOrFollowCommand(NodeId node) {
        Optional<NodeId> source = conditions
                .currentCatchUp()
                .filter(current -> current.node().equals(node))
                .flatMap(CatchingUp::source);
        if (source.isPresent()) {
            boolean following = conditions
                    .freshReportInEpoch(node)
                    .flatMap(NodeObservation::upstream)
                    .equals(source);
            return following
                    ? Optional.empty()
                    : Optional.of(
                            new NodeCommand.Follow(node, conditions.record().fencingToken(), source.get()));
        }
        return conditions.latestReport(node).filter(conditions::isDetached).isPresent()
                ? Optional.empty()
                : Optional.of(new NodeCommand.Detach(
                        node,
                        conditions.record().fencingToken(),
                        conditions.primaryState().guaranteedAfterPromoting(node)));
    }

    private Optional<CatchingUp> nextCatchUp() {
        Optional<CatchingUp> current = conditions.currentCatchUp();
        // If data loss is allowed, the standby is promoted at the timeout and must be detached by then.
        boolean mustDetach = conditions.isDataLossAllowed() && hasUsedFenceTimeoutFraction(2);
        if (mustDetach
                || current.filter(catchUp ->
                                hasCaughtUp(catchUp) || hasLostPotentialSource(catchUp) || isAbandoned(catchUp))
                        .isPresent()) {
            return current.map(CatchingUp::withoutSource);
        }
        boolean onlyForSlots = conditions.lacksQuorumGuarantee()
                || new CandidateSelector(conditions).bestSafeCandidate().isPresent();
        return current.filter(this::canContinue)
                .or(onlyForSlots ? this::chooseSlotHolderCatchUp : this::chooseCatchUp)
                .or(() -> current);
    }

    /** The source is the best safe candidate, so that it can still be promoted at any time if the catch-up fails. */
    private Optional<CatchingUp> chooseSlotHolderCatchUp() {
        CandidateSelector selector = new CandidateSelector(conditions);
        return selector.awaitedSlotHolder()
                .filter(this::hasDetached)
                .flatMap(node -> selector.bestSafeCandidate()
                        .filter(source -> canCatchUpTo(selector.walPosition(source), selector.walPosition(node)))
                        .map(source -> new CatchingUp(
                                node,
                                Optional.of(source),
                                selector.walPosition(source).flushed())));
    }

    /**
     * Returns whether a catch-up for the sake of slots has lost its source, which is the only case in which the source
     * is eligible. The standby must then detach again, because it may be promotable with the WAL that it has.
     */
    private boolean isAbandoned(CatchingUp current) {
        return current.source()
                .filter(conditions::isEligible)
                .filter(source -> !conditions.readyStandbys().contains(source))
                .isPresent();
    }

    private boolean hasCaughtUp(CatchingUp current) {
        return conditions
                .freshReport(current.node())
                .filter(NodeObservation::isConsistentStandby)
                .filter(report -> !report.position().flushed().isBefore(current.end()))
                .isPresent();
    }

    /** The quorum has every acknowledged write without the WAL of a potential standby. */
    private boolean hasLostPotentialSource(CatchingUp current) {
        return current.source()
                .filter(conditions.primaryState().potentialStandbys()::contains)
                .filter(source -> conditions.freshReport(source).isEmpty())
                .isPresent();
    }

    private boolean canContinue(CatchingUp current) {
        return conditions.freshReport(current.node()).isPresent()
                && current.source().flatMap(conditions::freshReport).isPresent();
    }

    /**
     * Waits until every reachable standby has detached, because one of them may already have all WAL. The wait is
     * limited in case one cannot detach.
     */
    private Optional<CatchingUp> chooseCatchUp() {
        List<NodeId> ready = conditions.readyStandbys();
        List<NodeId> detached = ready.stream().filter(this::hasDetached).toList();
        if (detached.size() < ready.size() && !hasUsedFenceTimeoutFraction(4)) {
            return Optional.empty();
        }
        CandidateSelector selector = new CandidateSelector(conditions);
        return selector.bestCandidate(selector.upToDateStandbys()).flatMap(source -> {
            WalPosition end = selector.walPosition(source);
            List<NodeId> behind = detached.stream()
                    .filter(conditions::isEligible)
                    .filter(node -> canCatchUpTo(end, selector.walPosition(node)))
                    .toList();
            return selector.bestCandidate(new SlotTracker(conditions).keepingMostSlots(behind))
                    .map(node -> new CatchingUp(node, Optional.of(source), end.flushed()));
        });
    }

    private boolean hasDetached(NodeId node) {
        return conditions.latestReport(node).filter(conditions::isDetached).isPresent()
                || conditions.currentCatchUp().map(CatchingUp::node).equals(Optional.of(node));
    }

    /** Agents let a standby follow another standby only on the same timeline. */
    private boolean canCatchUpTo(WalPosition end, WalPosition position) {
        return position.timeline() == end.timeline()
                && position.flushed().isBefore(end.flushed())
                && conditions.primaryState().isOnHistory(position);
    }

    /** Returns whether {@code 1/divisor} of the fence timeout has elapsed. */
    private boolean hasUsedFenceTimeoutFraction(int divisor) {
        Duration fenceTimeout = conditions.policy().timing().fence();
        return conditions.hasPhaseLasted(fenceTimeout.dividedBy(divisor));
    }
}
