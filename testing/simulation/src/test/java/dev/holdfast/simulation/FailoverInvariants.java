package dev.holdfast.simulation;

import dev.holdfast.failover.promotion.model.FailoverEvent;
import dev.holdfast.failover.promotion.model.NodeCommand;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.journal.EventType;
import dev.holdfast.model.replication.ActiveFailover;
import dev.holdfast.model.replication.FailoverPhase;
import dev.holdfast.model.replication.FencingToken;
import dev.holdfast.model.replication.PrimaryRecord;
import dev.holdfast.model.replication.PrimaryState;
import dev.holdfast.model.replication.Rejection;
import dev.holdfast.model.replication.ServerRole;
import dev.holdfast.model.replication.ServerState;
import dev.holdfast.model.replication.SyncQuorum;
import dev.holdfast.simulation.SimulatedNode.Row;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The invariants that must hold after each event. They are checked against the ground truth, which controllers cannot
 * see.
 */
final class FailoverInvariants {

    /** A row whose commit was acknowledged to a client. */
    record AcknowledgedWrite(Row row, int end) {}

    private final SimulationWorld world;
    private final List<AcknowledgedWrite> acknowledged = new ArrayList<>();
    private final Map<NodeId, FencingToken> accepted = new HashMap<>();
    private final Map<Long, NodeId> promotedIn = new HashMap<>();
    private final Map<Long, Set<Boolean>> poolerPausesIn = new HashMap<>();
    private final Set<Long> journaledPoolerPauses = new HashSet<>();
    private long latestGeneration;
    private Optional<SimulatedNode> lastToAcknowledge = Optional.empty();
    long lastAcknowledgmentAt;
    int failovers;
    int lostWrites;
    int discardedWrites;
    int imports;

    /** A manual change has voided the durability guarantee, and the controller has not yet declared it restored. */
    boolean guaranteeVoided;

    private final Map<Long, List<AcknowledgedWrite>> lostIn = new HashMap<>();

    /** Rows that a primary inherited, and that its successor in async durability lacks. */
    private final Set<Row> abandoned = new HashSet<>();

    final Set<String> reportedLosses = new HashSet<>();
    final Set<String> transitions = new HashSet<>();

    FailoverInvariants(SimulationWorld world) {
        this.world = world;
    }

    void onAcknowledged(SimulatedNode node, Row row, int end) {
        // A thawed primary can acknowledge a row that its quorum confirmed, after an async failover has lost that row.
        if (abandoned.contains(row)) {
            lostWrites++;
            return;
        }
        boolean isOld = node.generation < latestGeneration;
        // A late acknowledgment is valid if standbys confirmed the row before they were detached, because the new
        // primary then has the row.
        if (isOld && lastToAcknowledge.filter(newest -> newest.hasRow(row, end)).isEmpty()) {
            throw new InvariantViolation("split brain: " + node.name + " acknowledged a write after "
                    + lastToAcknowledge.map(last -> last.name).orElse("another node")
                    + ", which was promoted later and lacks that write, acknowledged one");
        }
        acknowledged.add(new AcknowledgedWrite(row, end));
        if (isOld) {
            return;
        }
        if (node.generation > latestGeneration) {
            latestGeneration = node.generation;
            requireEveryAcknowledgedWrite(node, "has become primary and acknowledges a write");
        }
        lastToAcknowledge = Optional.of(node);
        lastAcknowledgmentAt = world.now();
    }

    void onPromoted(SimulatedNode node, long epoch) {
        NodeId other = promotedIn.putIfAbsent(epoch, node.id);
        if (other != null && !other.equals(node.id)) {
            throw new InvariantViolation(other + " and " + node.id + " were both promoted in epoch " + epoch);
        }
    }

    void onStored(PrimaryRecord before, PrimaryRecord after) {
        boolean adopts = isBlockedBy(before, Rejection.Code.STALE_RECORD)
                && after.blocked().isEmpty();
        if (adopts) {
            requireTokenAboveAllAgents(after);
        } else if (after.fencingToken().step() != before.fencingToken().step() + 1
                || after.fencingToken().epoch() < before.fencingToken().epoch()) {
            throw new InvariantViolation("the fencing token did not increase correctly: " + before.fencingToken() + ", "
                    + after.fencingToken());
        }
        boolean begins = (after.phase() == FailoverPhase.FENCING && before.phase() != FailoverPhase.FENCING)
                || (isBlockedBy(after, Rejection.Code.RESTORE_IN_PROGRESS)
                        && !after.blocked().equals(before.blocked()));
        if (begins && after.fencingToken().epoch() == before.fencingToken().epoch()) {
            throw new InvariantViolation("a failover or a cutover started without a new epoch: " + after);
        }
        boolean designates = after.phase() == FailoverPhase.PROMOTING && before.phase() != FailoverPhase.PROMOTING;
        if (designates) {
            requireNoOtherWriter(after.primaryState().primary());
            SimulatedNode candidate = world.node(after.primaryState().primary());
            candidate.wal.forEach(abandoned::remove);
            if (before.primaryState().reliesOnLease()
                    || (guaranteeVoided && !after.possibleDataLosses().isEmpty())) {
                recordLostWrites(candidate, after.fencingToken().epoch());
                recordAbandonedRows(before.primaryState(), candidate);
            }
            requireEveryAcknowledgedWrite(candidate, "is about to be promoted");
        }
        if (!before.primaryState().confirmed() && after.primaryState().confirmed()) {
            failovers++;
            requireEveryAcknowledgedWrite(world.node(after.primaryState().primary()), "has been promoted");
        }
        requireGuaranteeHolds(after);
    }

    private static boolean isBlockedBy(PrimaryRecord record, Rejection.Code code) {
        return record.blocked().filter(rejection -> rejection.code() == code).isPresent();
    }

    private void requireTokenAboveAllAgents(PrimaryRecord record) {
        for (SimulatedNode node : world.nodes) {
            if (record.fencingToken().epoch() <= node.accepted().epoch()) {
                throw new InvariantViolation("the adopted token " + record.fencingToken()
                        + " does not supersede the token " + node.accepted() + " of " + node.name);
            }
        }
    }

    /** The new store may use the epochs again that no agent has seen. */
    void onImported(PrimaryRecord record) {
        imports++;
        poolerPausesIn.clear();
        journaledPoolerPauses.clear();
        if (record.primaryState().confirmed()) {
            requireEveryAcknowledgedWrite(world.node(record.primaryState().primary()), "is imported as the primary");
        }
    }

    /** A restore discards the writes after its target on purpose. No other server may be running as a primary. */
    void onInstalled(SimulatedNode restored) {
        for (SimulatedNode node : world.nodes) {
            if (node != restored && node.role == ServerRole.PRIMARY && node.postgres != ServerState.FENCED) {
                throw new InvariantViolation(
                        restored.name + " installs restored data, but " + node.name + " is " + node.postgres);
            }
        }
        int before = acknowledged.size();
        acknowledged.removeIf(write -> !restored.hasRow(write.row(), write.end()));
        discardedWrites += before - acknowledged.size();
    }

    void onPoolerPauseEnded(long epoch, boolean confirmed) {
        poolerPausesIn.computeIfAbsent(epoch, _ -> new HashSet<>()).add(confirmed);
    }

    /** Only a switchover uses a fast shutdown. */
    void onSent(NodeCommand command) {
        if (world.options.withOperator()
                && command instanceof NodeCommand.Fence fence
                && fence.mode() == NodeCommand.ShutdownMode.FAST
                && !poolerPausesIn.containsKey(fence.fencingToken().epoch())) {
            throw new InvariantViolation(
                    "a switchover stops the primary before it has tried to pause the poolers: " + fence);
        }
    }

    private void requireNewPoolerPauseResult(FailoverEvent event) {
        long epoch = Long.parseLong(event.evidence().get("epoch"));
        if (!poolerPausesIn.getOrDefault(epoch, Set.of()).contains(event.type() == EventType.POOLERS_PAUSED)
                || !journaledPoolerPauses.add(epoch)) {
            throw new InvariantViolation("no pause had this result, or it was journaled twice: " + event);
        }
    }

    /** Async mode: acknowledged writes that the candidate lacks are lost and must be reported. */
    private void recordLostWrites(SimulatedNode candidate, long epoch) {
        List<AcknowledgedWrite> lost = acknowledged.stream()
                .filter(write -> !candidate.hasRow(write.row(), write.end()))
                .toList();
        acknowledged.removeAll(lost);
        lostWrites += lost.size();
        lostIn.put(epoch, lost);
    }

    private void recordAbandonedRows(PrimaryState former, SimulatedNode candidate) {
        List<Row> wal = world.node(former.primary()).wal;
        for (int end = 1; end <= wal.size(); end++) {
            Row row = wal.get(end - 1);
            if (row.timeline < former.timeline() && !candidate.hasRow(row, end)) {
                abandoned.add(row);
            }
        }
    }

    /** Checks that each data loss is reported once and is not understated. */
    void onEvent(FailoverEvent event) {
        guaranteeVoided &= event.type() != EventType.DURABILITY_RESTORED;
        if (event.type() == EventType.POOLERS_PAUSED || event.type() == EventType.POOLER_PAUSE_FAILED) {
            requireNewPoolerPauseResult(event);
        }
        if (event.type() != EventType.DATA_LOSS_MEASURED) {
            return;
        }
        String lostBy = event.evidence().get("formerPrimary") + " in "
                + event.evidence().get("lostInEpoch");
        if (!reportedLosses.add(lostBy)) {
            throw new InvariantViolation("the data loss of " + lostBy + " was reported twice: " + event);
        }
        String transactions = event.evidence().get("transactions");
        long epoch = Long.parseLong(event.evidence().get("lostInEpoch"));
        SimulatedNode primary = world.node(world.store.record().primaryState().primary());
        // If the candidate did not become primary, the next primary may have the writes that it lacked.
        long lost = lostIn.getOrDefault(epoch, List.of()).stream()
                .filter(write -> !primary.hasRow(write.row(), write.end()))
                .count();
        if (transactions != null && Long.parseLong(transactions) < lost) {
            throw new InvariantViolation(lost + " acknowledged writes were lost in epoch " + epoch
                    + ", but the event reports fewer: " + event);
        }
    }

    /**
     * Checks that accepted fencing tokens never decrease, and that the primary's settings imply the guaranteed quorum.
     */
    void checkAfterEvent() {
        for (SimulatedNode node : world.nodes) {
            FencingToken before = accepted.put(node.id, node.accepted());
            if (before != null && node.accepted().compareTo(before) < 0) {
                throw new InvariantViolation(
                        "the fencing token of " + node.name + " decreased from " + before + " to " + node.accepted());
            }
        }
        PrimaryRecord record = world.store.record();
        SimulatedNode primary = world.node(record.primaryState().primary());
        if (record.primaryState().confirmed()
                && !isBlockedBy(record, Rejection.Code.RESTORE_IN_PROGRESS)
                && primary.role == ServerRole.PRIMARY
                && primary.postgres == ServerState.RUNNING
                && !primary.impliesGuarantee(record.primaryState().guaranteed())) {
            throw new InvariantViolation("the store guarantees "
                    + record.primaryState().guaranteed() + ", which is stronger than the settings of " + primary.name);
        }
        if (record.phase() == FailoverPhase.FENCING) {
            // The fencing that was proven when the catch-up started must hold until it ends, however long it takes.
            record.activeFailover()
                    .flatMap(ActiveFailover::catchingUp)
                    .ifPresent(now -> requireNoOtherWriter(now.node()));
        }
    }

    private void requireNoOtherWriter(NodeId candidate) {
        for (SimulatedNode node : world.nodes) {
            if (!node.id.equals(candidate) && node.couldAcknowledge()) {
                throw new InvariantViolation(
                        candidate + " is about to be promoted while " + node.name + " could still acknowledge writes");
            }
        }
    }

    private void requireEveryAcknowledgedWrite(SimulatedNode node, String situation) {
        for (AcknowledgedWrite write : acknowledged) {
            if (!node.hasRow(write.row(), write.end())) {
                throw new InvariantViolation(node.name + " " + situation + " without the acknowledged write at "
                        + write.end() + " of timeline " + write.row().timeline);
            }
        }
    }

    /**
     * Checks that every acknowledged write is on the guaranteed number of standbys. A node that is being rewound or
     * cloned counts as having the write, because it reports nothing and does not participate until it has caught up.
     */
    private void requireGuaranteeHolds(PrimaryRecord record) {
        SyncQuorum guarantee = record.primaryState().guaranteed();
        if (guarantee.guaranteesNothing()
                || guaranteeVoided
                || isBlockedBy(record, Rejection.Code.RESTORE_IN_PROGRESS)) {
            return;
        }
        List<SimulatedNode> standbys =
                guarantee.standbys().stream().map(world::node).toList();
        for (AcknowledgedWrite write : acknowledged) {
            long holders = standbys.stream()
                    .filter(node -> node.hasUnusableData() || node.hasRow(write.row(), write.end()))
                    .count();
            if (holders < guarantee.required()) {
                throw new InvariantViolation("the store guarantees " + guarantee + ", but the acknowledged write at "
                        + write.end() + " of timeline " + write.row().timeline + " is on only " + holders
                        + " of these standbys");
            }
        }
    }

    int acknowledgedWrites() {
        return acknowledged.size();
    }
}
