package dev.holdfast.model.replication;

import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.postgres.Lsn;
import dev.holdfast.model.postgres.WalPosition;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/**
 * The primary of a cluster, its timeline history, and the durability guarantee of its writes.
 *
 * @param primary the only node that may be primary in this epoch
 * @param confirmed whether the node has been observed as primary since it was designated
 * @param history every accepted timeline with its start LSN, oldest first. The LSNs decrease where a standby was
 *     promoted before it had reached the previous timeline, which abandons all WAL after its own start
 * @param previousHighestTimeline the highest timeline that any previous primary may have created, whether observed or not
 * @param highestTimeline the highest such timeline including this primary
 * @param guaranteed the quorum that is guaranteed to have every acknowledged write; weakened before PostgreSQL is
 *     reconfigured, and strengthened only once earlier writes also satisfy it
 * @param desired the quorum that PostgreSQL is configured with; implies {@code guaranteed}
 * @param desiredSinceStep the step at which {@code desired} was set
 * @param lease constrains a primary whose writes need no standby acknowledgment; empty if no lease is needed
 * @param downSince since when the agent has reported the server as exited or starting without a command, or when a
 *     failover that stopped it was aborted; empty while the server is running
 * @param potentialStandbys the standbys that stream from the primary, but are outside {@code desired} because they
 *     share its failure domain. They can be promoted, but prove nothing about acknowledged writes
 */
@RecordBuilder
public record PrimaryState(
        NodeId primary,
        boolean confirmed,
        List<TimelineStart> history,
        int previousHighestTimeline,
        int highestTimeline,
        SyncQuorum guaranteed,
        SyncQuorum desired,
        long desiredSinceStep,
        Optional<Lease> lease,
        Optional<Instant> downSince,
        Set<NodeId> potentialStandbys)
        implements PrimaryStateBuilder.With {

    public PrimaryState {
        history = List.copyOf(history);
        potentialStandbys = Set.copyOf(Objects.requireNonNullElse(potentialStandbys, Set.of()));
        if (!desired.implies(guaranteed)) {
            throw new IllegalArgumentException(
                    "the desired quorum " + desired + " is weaker than the guaranteed quorum " + guaranteed);
        }
    }

    public record TimelineStart(int timeline, Lsn at) {}

    /**
     * The time-limited right to run as primary, which the agent enforces on its own clock.
     *
     * @param maxDuration the longest lease that may have been granted to this primary; stored before it is granted
     * @param acquired whether the agent has persisted that its server may run as primary only under a lease
     * @param until the latest possible expiry of the last lease, on the store's clock. Known only after a new epoch has
     *     been stored, because no lease is granted after that
     */
    public record Lease(Duration maxDuration, boolean acquired, Optional<Instant> until) {}

    /** Returns whether only the lease prevents the primary from acknowledging writes that a new primary would lack. */
    public boolean reliesOnLease() {
        return guaranteed.guaranteesNothing() && lease.filter(Lease::acquired).isPresent();
    }

    /** Returns the standbys that are known to replicate from the primary in quorum durability. */
    public Set<NodeId> guaranteedAndPotentialStandbys() {
        Set<NodeId> standbys = new HashSet<>(guaranteed.standbys());
        standbys.addAll(potentialStandbys);
        return standbys;
    }

    public int timeline() {
        return history.getLast().timeline();
    }

    /** Returns whether the primary creates a timeline ID that no previous primary can have used. */
    public boolean opensNewTimeline() {
        return highestTimeline > previousHighestTimeline;
    }

    /** Returns whether the position is on the accepted history, that is, the node may lag but has not diverged. */
    public boolean isOnHistory(WalPosition position) {
        Lsn flushed = position.flushed();
        return history.stream()
                        .anyMatch(start -> start.timeline() == position.timeline() && !flushed.isBefore(start.at()))
                && lastCommonLsn(position).equals(flushed);
    }

    /**
     * Adds the position's timeline to the history if only the designated, still unconfirmed primary can have created
     * it.
     *
     * @param forkedAt the LSN at which that timeline began
     */
    public PrimaryState includingTimeline(WalPosition position, Lsn forkedAt) {
        if (confirmed || position.timeline() <= Math.max(previousHighestTimeline, timeline())) {
            return this;
        }
        List<TimelineStart> next = new ArrayList<>(history);
        next.add(new TimelineStart(position.timeline(), forkedAt));
        return with().confirmed(false).history(next).build();
    }

    /** Returns the guaranteed quorum after a candidate that has every acknowledged write becomes primary. */
    public SyncQuorum guaranteedAfterPromoting(NodeId candidate) {
        // The quorum loses no member to a potential standby, so it stays outside their common failure domain.
        boolean isPotential = potentialStandbys.contains(candidate)
                && !guaranteed.standbys().contains(candidate)
                && !guaranteed.guaranteesNothing();
        return candidate.equals(primary) || isPotential ? guaranteed : guaranteed.withRolesSwapped(primary, candidate);
    }

    /**
     * Returns the last LSN that a node at this position shares with the accepted history; its flush LSN if its timeline
     * is unknown.
     */
    public Lsn lastCommonLsn(WalPosition position) {
        return history.stream()
                .dropWhile(start -> start.timeline() != position.timeline())
                .skip(1)
                .map(TimelineStart::at)
                .filter(end -> end.isBefore(position.flushed()))
                .min(Lsn::compareTo)
                .orElse(position.flushed());
    }

    /**
     * Confirms the primary on this timeline. Earlier entries with the same or a higher timeline ID are not its
     * ancestors and are removed.
     */
    public PrimaryState confirmed(WalPosition position, Lsn forkedAt) {
        List<TimelineStart> next = history;
        if (!confirmed) {
            next = new ArrayList<>(history);
            next.removeIf(start -> start.timeline() >= position.timeline());
            next.add(new TimelineStart(position.timeline(), forkedAt));
        }
        return with().confirmed(true)
                .history(next)
                .highestTimeline(Math.max(highestTimeline, position.timeline()))
                .build();
    }

    public PrimaryState designatePrimary(
            NodeId candidate, WalPosition from, SyncQuorum settings, SyncQuorum newGuaranteed, long step) {
        int highest = highestPossibleTimeline();
        return new PrimaryState(
                candidate,
                false,
                history,
                highest,
                Math.max(highest, from.timeline() + 1),
                newGuaranteed,
                settings,
                step,
                Optional.empty(),
                Optional.empty(),
                Set.of());
    }

    /**
     * A candidate from an older timeline skips the IDs whose history files it has, and only its confirmation shows that.
     * Standbys follow no candidate beyond the successor of the accepted timeline, so further retries skip no more IDs.
     */
    private int highestPossibleTimeline() {
        boolean mayHaveSkipped = !confirmed && !opensNewTimeline() && highestTimeline <= timeline() + 1;
        return mayHaveSkipped ? highestTimeline + 1 : highestTimeline;
    }

    public PrimaryState withSettings(SyncQuorum newGuaranteed, SyncQuorum settings, long step) {
        return with().guaranteed(newGuaranteed)
                .desired(settings)
                .desiredSinceStep(step)
                .build();
    }
}
