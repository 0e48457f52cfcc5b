package dev.holdfast.agent.postgres.replication;

import dev.holdfast.agent.postgres.PostgresException;
import dev.holdfast.agent.postgres.process.LocalServer;
import dev.holdfast.agent.postgres.process.PostgresClient;
import dev.holdfast.agent.postgres.process.ServerObservation;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.network.Endpoint;
import dev.holdfast.model.postgres.Lsn;
import dev.holdfast.model.postgres.ReplicationSlot;
import dev.holdfast.model.postgres.SlotName;
import java.nio.ByteBuffer;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.postgresql.PGConnection;
import org.postgresql.copy.CopyDual;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Maintains the slots {@code holdfast_NODE} that no standby is using. Not thread-safe.
 *
 * <p>A standby keeps a copy of each of the primary's slots, and a slot for the primary itself. After its promotion, it
 * therefore has the WAL that every other node needs, including WAL from before the promotion, and creates no slot while
 * clients wait. An unused slot retains only WAL: its {@code xmin} is released, so that it does not hold back vacuum.
 */
public final class StandbySlots {

    private static final Logger log = LoggerFactory.getLogger(StandbySlots.class);

    /** Each query of the upstream opens a connection. */
    private static final Duration COPY_INTERVAL = Duration.ofSeconds(5);

    /** Applies while no WAL arrives. */
    private static final Duration IDLE_COPY_INTERVAL = Duration.ofMinutes(1);

    /** A standby keeps streaming for a while from a primary that has failed, which is no problem of the standby. */
    private static final int FAILURES_BEFORE_REPORT = 6;

    private static final String COPY_TASK = "retain WAL for the other nodes";

    /** Queries on a standby survive a shorter interruption of streaming. */
    private static final Duration XMIN_RETENTION = Duration.ofSeconds(30);

    /** Longer, because releasing it invalidates logical slots on the standby, and it holds back only the catalogs. */
    private static final Duration CATALOG_XMIN_RETENTION = Duration.ofHours(1);

    /** An invalidated slot has no restart LSN. A standby returns no row. */
    private static final String PRIMARY_SLOTS = """
            SELECT slot_name || ' ' || restart_lsn FROM pg_replication_slots
            WHERE slot_type = 'physical' AND starts_with(slot_name, '%s') AND NOT temporary
                AND restart_lsn IS NOT NULL AND wal_status <> 'lost' AND NOT pg_is_in_recovery()""".formatted(SlotName.PREFIX);

    private static final String ADVANCE = """
            SELECT pg_replication_slot_advance(slot_name, target)
            FROM pg_replication_slots, least(?::pg_lsn, pg_last_wal_replay_lsn()) AS target
            WHERE slot_name = ? AND NOT active AND restart_lsn < target AND pg_is_in_recovery()""";

    /** Selects the 64-bit catalog xmin to keep, or 0 for none, if the slot has anything else to release. */
    private static final String CATALOG_XMIN_TO_KEEP = """
            SELECT CASE WHEN keep THEN coalesce(next - (next - catalog_xmin::text::bigint & 4294967295), 0) ELSE 0 END
            FROM pg_replication_slots,
                (SELECT ?::boolean AS keep, pg_snapshot_xmax(pg_current_snapshot())::text::bigint AS next) AS given
            WHERE slot_name = ? AND NOT active AND (xmin IS NOT NULL OR NOT keep)""";

    /** A type, a time and two transaction IDs with their epochs (PostgreSQL manual, "Streaming Replication Protocol"). */
    private static final int FEEDBACK_LENGTH = 1 + 3 * Long.BYTES;

    private final LocalServer local;
    private final Map<String, Long> unusedSince = new HashMap<>();
    private Optional<Copy> lastCopy = Optional.empty();
    private int failedCopies;

    /** The state of this standby when the slots were last copied. */
    private record Copy(long at, Endpoint upstream, Optional<Lsn> replayed, List<String> slots) {}

    public StandbySlots(LocalServer local) {
        this.local = local;
    }

    /**
     * Copies the slots of the primary from which this standby streams, unless that was done recently. Repeated failures are
     * reported as a problem of the node.
     */
    public void copyIfDue(ServerObservation observed, NodeId primary, Endpoint upstream) {
        long now = local.poller().now();
        if (!observed.isStreamingFrom(upstream)) {
            failedCopies = 0;
            return;
        }
        if (lastCopy.isPresent() && lastCopy.get().upstream().equals(upstream)) {
            Copy last = lastCopy.get();
            boolean isUnchanged =
                    last.replayed().equals(observed.replayed()) && last.slots().equals(observed.slots());
            if (now - last.at() < (isUnchanged && failedCopies == 0 ? IDLE_COPY_INTERVAL : COPY_INTERVAL).toNanos()) {
                return;
            }
        }
        lastCopy = Optional.of(new Copy(now, upstream, observed.replayed(), observed.slots()));
        try {
            copy(primary, upstream);
            failedCopies = 0;
            local.problems().clear(COPY_TASK);
        } catch (PostgresException e) {
            log.debug("Cannot copy the slots of {}: {}", upstream, e.getMessage());
            if (++failedCopies >= FAILURES_BEFORE_REPORT) {
                local.problems().recordFailure(COPY_TASK, String.valueOf(e.getMessage()));
            }
        }
    }

    /** Creates, advances and drops this standby's slots, so that they match the primary's. */
    private void copy(NodeId primary, Endpoint upstream) throws PostgresException {
        Map<String, String> wanted = new HashMap<>();
        String replayed = local.queryValue("SELECT coalesce(pg_last_wal_replay_lsn(), '0/0')")
                .orElseThrow();
        String query = PRIMARY_SLOTS + " UNION ALL " + replayedCheckpointQuery(primary, Lsn.parse(replayed));
        local
                .clientFor(upstream)
                .withConnection(local.timeouts().call(), connection -> PostgresClient.queryStrings(connection, query))
                .stream()
                .map(row -> row.split(" ", 2))
                .forEach(fields -> wanted.put(fields[0], fields[1]));
        if (wanted.remove(SlotName.of(local.settings().node())) == null) {
            return; // The upstream is a standby, or this node has left the cluster.
        }
        // A standby that has not replayed the primary's last checkpoint retains the WAL since its own restartpoint.
        wanted.putIfAbsent(
                SlotName.of(primary),
                local.queryValue("SELECT redo_lsn FROM pg_control_checkpoint()").orElseThrow());
        for (String name : local.observe().slots()) {
            if (!wanted.containsKey(name)) {
                SlotAudit.dropUnused(local, name);
            }
        }
        for (Map.Entry<String, String> slot : wanted.entrySet()) {
            local.createSlot(local.sqlClient(), slot.getKey());
            local.queryValue(ADVANCE, slot.getValue(), slot.getKey());
        }
    }

    /**
     * Selects the position of the slot for the primary itself, which replays from the last common checkpoint after a
     * rewind. The standby's own restartpoint would be one cycle old when the next one removes WAL.
     */
    private static String replayedCheckpointQuery(NodeId primary, Lsn replayed) {
        return "SELECT '%s ' || redo_lsn FROM pg_control_checkpoint() WHERE checkpoint_lsn < '%s'"
                .formatted(SlotName.of(primary), replayed);
    }

    /**
     * Releases the {@code xmin} of slots whose standby stays away. They keep retaining WAL.
     *
     * @throws PostgresException if the server cannot be queried, or has no free WAL sender
     */
    public void releaseXmin(ServerObservation observed) throws PostgresException {
        long now = local.poller().now();
        List<String> holding = observed.replicationSlots().stream()
                .filter(slot -> slot.kind() == ReplicationSlot.Kind.STANDBY)
                .filter(slot -> !slot.active() && slot.xminAge().isPresent())
                .map(ReplicationSlot::name)
                .toList();
        unusedSince.keySet().retainAll(holding);
        for (String name : holding) {
            long unusedFor = now - unusedSince.computeIfAbsent(name, _ -> now);
            if (unusedFor < XMIN_RETENTION.toNanos()) {
                continue;
            }
            // On a standby, the slot's own node reports to the primary.
            boolean keepsCatalog = !observed.inRecovery() && unusedFor < CATALOG_XMIN_RETENTION.toNanos();
            Optional<String> catalogXmin = local.queryValue(CATALOG_XMIN_TO_KEEP, Boolean.toString(keepsCatalog), name);
            if (catalogXmin.isPresent()) {
                sendFeedback(name, Long.parseLong(catalogXmin.get()));
                log.info("Released the xmin of replication slot {}, which is not in use", name);
            }
        }
    }

    /** No function clears the xmin of a slot, so this sends the hot standby feedback of a standby without queries. */
    private void sendFeedback(String slot, long catalogXmin) throws PostgresException {
        ServerObservation server = local.observe();
        Lsn start = server.replayed().or(server::flushed).orElseThrow();
        ByteBuffer feedback = ByteBuffer.allocate(FEEDBACK_LENGTH)
                .put((byte) 'h')
                .putLong(0)
                .putLong(0)
                .putInt((int) catalogXmin)
                .putInt((int) (catalogXmin >>> Integer.SIZE));
        try (Connection connection =
                local.sqlClient().connectForReplication(local.timeouts().call())) {
            CopyDual stream = connection
                    .unwrap(PGConnection.class)
                    .getCopyAPI()
                    .copyDual("START_REPLICATION SLOT " + slot + " PHYSICAL " + start);
            stream.writeToCopy(feedback.array(), 0, FEEDBACK_LENGTH);
            stream.endCopy();
        } catch (SQLException e) {
            throw new PostgresException("Cannot release the xmin of slot " + slot + ": " + e.getMessage(), e);
        }
    }
}
