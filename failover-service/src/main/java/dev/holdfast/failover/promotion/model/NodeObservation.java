package dev.holdfast.failover.promotion.model;

import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.postgres.DataLossExposure;
import dev.holdfast.model.postgres.Lsn;
import dev.holdfast.model.postgres.NodeConditions;
import dev.holdfast.model.postgres.NodeParameters;
import dev.holdfast.model.postgres.WalPosition;
import dev.holdfast.model.replication.FencingToken;
import dev.holdfast.model.replication.Promotable;
import dev.holdfast.model.replication.ServerRole;
import dev.holdfast.model.replication.ServerState;
import dev.holdfast.model.replication.SyncQuorum;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The latest report of a node's agent.
 *
 * @param acceptedToken the highest fencing token that the agent has persisted; it rejects lower ones
 * @param promotable the standby's progress toward promotion
 * @param upstream the node from which a standby currently streams
 * @param sender a primary's view of its standbys; empty for other nodes
 * @param exposure the writes that other nodes may lack, and the lease time remaining at the time of the report
 */
@RecordBuilder
public record NodeObservation(
        NodeId node,
        FencingToken acceptedToken,
        ServerState postgres,
        ServerRole role,
        Promotable promotable,
        WalEnd wal,
        Optional<NodeId> upstream,
        Optional<Sender> sender,
        Clock clock,
        DataLossExposure exposure,
        MaintenanceState maintenance,
        Freshness freshness)
        implements NodeObservationBuilder.With {

    /**
     * The end of the node's WAL.
     *
     * @param position for a stopped node, its final position, which is known only if {@code stoppedCleanly}
     * @param forkedAt the LSN at which the position's timeline began
     * @param replayed a standby's replay LSN; empty for other nodes, or if unknown
     */
    public record WalEnd(boolean stoppedCleanly, WalPosition position, Lsn forkedAt, Optional<Lsn> replayed) {}

    /**
     * The maintenance that has been performed on the server.
     *
     * @param clonedBy the token of the command that cloned the current data directory; empty for an original one
     * @param lastRestartId the ID of the last requested restart, once a server started after that request is running
     * @param parameters the status of the declared parameters on the server
     * @param slots the names of the standby replication slots that agents have created on the server
     */
    public record MaintenanceState(
            Optional<FencingToken> clonedBy,
            Optional<String> lastRestartId,
            Optional<NodeParameters> parameters,
            Set<String> slots) {

        public static final MaintenanceState NONE =
                new MaintenanceState(Optional.empty(), Optional.empty(), Optional.empty(), Set.of());

        public MaintenanceState {
            slots = Set.copyOf(slots);
        }
    }

    /**
     * How current the report is.
     *
     * @param age time since the report was requested
     * @param overdue whether the next report is overdue, because polls failed or took longer than a live agent needs
     */
    public record Freshness(Duration age, boolean overdue) {

        /**
         * The time that a prompt agent gets for a response, excluding long polling: up to 200 ms for the round trip, one
         * server query, and a 400 ms pause of the node. An agent that was slow recently gets more.
         */
        public static final Duration MIN_RESPONSE_TIMEOUT = Duration.ofMillis(700);
    }

    /**
     * A primary's view of its synchronous replication.
     *
     * @param effective the settings that every WAL sender has applied; older settings are no longer in effect anywhere
     * @param since the end of the WAL when the settings took effect
     * @param flushed the flush LSN of each connected standby
     */
    public record Sender(SyncQuorum effective, Lsn since, Map<NodeId, Lsn> flushed) {
        public Sender {
            flushed = Map.copyOf(flushed);
        }
    }

    /** The agent's monotonic clock at the time of the report. Readings of different instances are not comparable. */
    public record Clock(String instance, Duration reading) {}

    /** Returns this report with a different freshness. */
    public NodeObservation with(Freshness other) {
        return withFreshness(other);
    }

    public WalPosition position() {
        return wal.position();
    }

    public Duration age() {
        return freshness.age();
    }

    public NodeConditions conditions() {
        return exposure.conditions();
    }

    /** Returns whether the server had received WAL as a standby at most this long before the report. */
    public boolean hasReceivedWalWithin(Duration period) {
        return conditions()
                .writeEvidence()
                .lastWalReceivedAt()
                .filter(at -> clock.reading().minus(at).compareTo(period) <= 0)
                .isPresent();
    }

    public boolean isDetached() {
        return promotable == Promotable.DETACHED;
    }

    public boolean isPrimary() {
        return postgres == ServerState.RUNNING && role == ServerRole.PRIMARY;
    }

    public boolean isConsistentStandby() {
        return postgres == ServerState.RUNNING && role == ServerRole.STANDBY;
    }

    /** Returns whether the server may run as the primary only under a lease. This survives an agent restart. */
    public boolean hasLease() {
        return exposure.leaseRemaining().isPresent();
    }

    /** Returns the highest WAL LSN that this node has flushed or knows of; empty if it knows none. */
    public Optional<Lsn> lastKnownLsn() {
        Optional<Lsn> own = Optional.of(position().flushed()).filter(end -> !end.equals(Lsn.ZERO));
        Optional<Lsn> reported = exposure.lastKnownLsn();
        return reported.isPresent() && own.isPresent()
                ? Optional.of(own.get().isBefore(reported.get()) ? reported.get() : own.get())
                : reported.or(() -> own);
    }

    /** Returns whether the node can be detached. A fenced standby is started for that purpose. */
    public boolean canBeDetached() {
        return role == ServerRole.STANDBY && (postgres == ServerState.RUNNING || postgres == ServerState.FENCED);
    }

    public boolean isDown() {
        return postgres == ServerState.ABSENT
                || postgres == ServerState.STOPPED
                || postgres == ServerState.CRASHED
                || postgres == ServerState.FENCED;
    }
}
