package dev.holdfast.agent.postgres.process;

import dev.holdfast.api.agent.PostgresRole;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.network.Endpoint;
import dev.holdfast.model.postgres.Lsn;
import dev.holdfast.model.postgres.ReplicationSlot;
import dev.holdfast.model.replication.SyncQuorum;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * The replication state that a server reports.
 *
 * @param timeline on which its WAL ends
 * @param flushed the end of the WAL on disk: written by a primary, or received or replayed by a standby
 * @param replayed empty for a primary
 * @param receiver empty if there is no WAL receiver
 * @param primaryConninfo the effective {@code primary_conninfo}; may contain a password if it was set externally
 * @param startedAt the postmaster's start time, which identifies one run of the server
 * @param segmentSize of WAL segments, in bytes
 * @param replicationSlots its persistent slots, ordered by name
 * @param applyDelay {@code recovery_min_apply_delay}
 * @param endKnown whether {@code flushed} is the end of its WAL; a restarted standby must first replay what it had
 *     received
 */
@RecordBuilder
public record ServerObservation(
        boolean inRecovery,
        long timeline,
        Optional<Lsn> written,
        Optional<Lsn> flushed,
        Optional<Lsn> replayed,
        Optional<Receiver> receiver,
        String primaryConninfo,
        String synchronousStandbyNames,
        String systemIdentifier,
        int serverVersion,
        String startedAt,
        long segmentSize,
        boolean endKnown,
        List<Standby> standbys,
        List<ReplicationSlot> replicationSlots,
        Duration applyDelay)
        implements ServerObservationBuilder.With {

    public ServerObservation {
        standbys = List.copyOf(standbys);
        replicationSlots = List.copyOf(replicationSlots);
    }

    /** A standby's WAL receiver, with the end of WAL that the upstream last reported. */
    public record Receiver(String status, String host, int port, Optional<Lsn> upstreamEnd) {

        /** PostgreSQL has no such status: it shows a receiver that fails after each connection as streaming. */
        Receiver asStalled() {
            return new Receiver("stalled", host, port, upstreamEnd);
        }
    }

    /**
     * A standby that is connected to the server.
     *
     * @param lastReply by the standby's clock; a change shows that the standby is alive
     */
    public record Standby(
            String name,
            String state,
            String syncState,
            Optional<Lsn> sent,
            Optional<Lsn> written,
            Optional<Lsn> flushed,
            Optional<Lsn> replayed,
            String lastReply) {}

    /** Returns the names of the slots that agents have created. */
    public List<String> slots() {
        return replicationSlots.stream()
                .filter(slot -> slot.kind() == ReplicationSlot.Kind.STANDBY)
                .map(ReplicationSlot::name)
                .toList();
    }

    /** Returns the names of the usable logical slots that it has as a primary, or would keep if it were promoted. */
    public List<String> logicalSlots() {
        return replicationSlots.stream()
                .filter(slot -> slot.kind() == ReplicationSlot.Kind.LOGICAL && !slot.invalidated())
                .filter(slot -> !inRecovery || slot.synced())
                .map(ReplicationSlot::name)
                .toList();
    }

    public PostgresRole role() {
        return inRecovery ? PostgresRole.STANDBY : PostgresRole.PRIMARY;
    }

    /** Returns whether the required number of the quorum's standbys have flushed WAL up to the position. */
    public boolean isFlushedByQuorum(SyncQuorum quorum, Lsn position) {
        List<String> names = quorum.standbys().stream().map(NodeId::value).toList();
        return standbys.stream()
                        .filter(standby -> names.contains(standby.name()))
                        .filter(standby -> standby.state().equals("streaming"))
                        .filter(standby -> standby.flushed()
                                .filter(flushed -> flushed.compareTo(position) >= 0)
                                .isPresent())
                        .map(Standby::name)
                        .distinct()
                        .count()
                >= quorum.required();
    }

    boolean isFlushedBySomeStandby(Lsn position) {
        return standbys.stream()
                .flatMap(standby -> standby.flushed().stream())
                .anyMatch(flushed -> flushed.compareTo(position) >= 0);
    }

    /** Returns how far a standby's replay lags behind the upstream's reported end of WAL; empty if unknown. */
    public Optional<Long> lagBytes() {
        return receiver.flatMap(Receiver::upstreamEnd).flatMap(end -> replayed.map(end::bytesAheadOf));
    }

    /** Returns the cluster's end of WAL: a primary's flush LSN, or what a standby's upstream reported, if any. */
    public Optional<Lsn> lastKnownLsn() {
        return inRecovery ? receiver.flatMap(Receiver::upstreamEnd) : flushed;
    }

    public boolean isStreaming() {
        return inRecovery
                && receiver.filter(from -> from.status().equals("streaming")).isPresent();
    }

    /** Returns whether this is a standby that streams from the upstream. */
    public boolean isStreamingFrom(Endpoint upstream) {
        return isStreaming() && hasReceiverFor(upstream);
    }

    /** Returns whether a WAL receiver is connected to the upstream, in any state. */
    public boolean hasReceiverFor(Endpoint upstream) {
        return receiver.filter(from -> from.host().equals(upstream.host()) && from.port() == upstream.port())
                .isPresent();
    }

    /** Omits the password. */
    @Override
    public String toString() {
        return "ServerObservation[inRecovery=" + inRecovery + ", timeline=" + timeline + ", flushed=" + flushed
                + ", replayed=" + replayed + ", receiver=" + receiver + ", standbys=" + standbys + "]";
    }
}
