package dev.holdfast.simulation;

import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.postgres.Lsn;
import dev.holdfast.model.replication.SyncQuorum;
import dev.holdfast.simulation.SimulatedNode.Row;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The synchronous replication state of a running primary: standby positions and waiting sessions. It is lost when the
 * server stops.
 */
final class SynchronousCommit {

    /** A client that waits until enough standbys have flushed its row. */
    record Session(Row row, int end) {}

    private static final int CONNECTION_TIMEOUT = 1000;

    private SyncQuorum effective = SyncQuorum.NONE;
    /** Previous settings that some WAL sender may still be using. */
    private final List<SyncQuorum> superseded = new ArrayList<>();

    private int since;
    private SyncQuorum lastGuarantee = SyncQuorum.NONE;
    private SyncQuorum lastEffective = SyncQuorum.NONE;
    private boolean lastImplies = true;
    private final Map<NodeId, Integer> flushed = new HashMap<>();
    private final Map<NodeId, Long> lastReplyAt = new HashMap<>();
    private final List<Session> waiting = new ArrayList<>();

    void start(SyncQuorum settings, int end) {
        stop();
        effective = settings;
        since = end;
    }

    void stop() {
        superseded.clear();
        flushed.clear();
        lastReplyAt.clear();
        waiting.clear();
    }

    void reconfigure(SyncQuorum settings) {
        superseded.add(effective);
        effective = settings;
    }

    void settle(int end) {
        superseded.clear();
        since = end;
    }

    boolean isSettled() {
        return superseded.isEmpty();
    }

    SyncQuorum effective() {
        return effective;
    }

    int since() {
        return since;
    }

    void recordFlush(NodeId node, int end, long now) {
        flushed.merge(node, end, Math::max);
        lastReplyAt.put(node, now);
    }

    static boolean isConnected(long now, long repliedAt) {
        return now - repliedAt < CONNECTION_TIMEOUT;
    }

    Map<NodeId, Lsn> connected(long now) {
        Map<NodeId, Lsn> standbys = new HashMap<>();
        flushed.forEach((node, end) -> {
            if (isConnected(now, lastReplyAt.getOrDefault(node, -10_000L))) {
                standbys.put(node, new Lsn(end));
            }
        });
        return standbys;
    }

    void await(Session session) {
        waiting.add(session);
    }

    void endSessions() {
        waiting.clear();
    }

    /** Removes and returns the sessions whose commits are confirmed, in order. */
    List<Session> releaseSessions() {
        int end = quorumFlushPosition(effective);
        for (SyncQuorum settings : superseded) {
            end = Math.max(end, quorumFlushPosition(settings));
        }
        List<Session> released = new ArrayList<>();
        while (!waiting.isEmpty() && waiting.getFirst().end() <= end) {
            released.add(waiting.removeFirst());
        }
        return released;
    }

    boolean hasCaughtUp() {
        return quorumFlushPosition(effective) >= since;
    }

    /** Returns the highest position that the required number of standbys have flushed. */
    private int quorumFlushPosition(SyncQuorum settings) {
        if (settings.required() == 0) {
            return Integer.MAX_VALUE;
        }
        return settings.standbys().stream()
                .map(node -> flushed.getOrDefault(node, 0))
                .sorted(Comparator.reverseOrder())
                .skip(settings.required() - 1L)
                .findFirst()
                .orElse(0);
    }

    /**
     * Returns whether all possibly effective settings imply the guarantee. Called after each event, so the last result
     * is cached.
     */
    @SuppressWarnings("ReferenceEquality") // Comparing by value would defeat the purpose of the cache.
    boolean implies(SyncQuorum guarantee) {
        if (!superseded.isEmpty()) {
            return possiblyEffective().stream().allMatch(settings -> settings.implies(guarantee));
        }
        if (guarantee != lastGuarantee || effective != lastEffective) {
            lastGuarantee = guarantee;
            lastEffective = effective;
            lastImplies = effective.implies(guarantee);
        }
        return lastImplies;
    }

    List<SyncQuorum> possiblyEffective() {
        List<SyncQuorum> all = new ArrayList<>(superseded);
        all.add(effective);
        return all;
    }
}
