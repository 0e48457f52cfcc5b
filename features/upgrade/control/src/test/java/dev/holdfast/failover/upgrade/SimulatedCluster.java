package dev.holdfast.failover.upgrade;

import dev.holdfast.api.upgrade.InventoryRequest;
import dev.holdfast.api.upgrade.ServerInventory;
import dev.holdfast.api.upgrade.UpgradeAgentApi;
import dev.holdfast.api.upgrade.UpgradeTask;
import dev.holdfast.api.upgrade.UpgradeTaskRequest;
import dev.holdfast.api.upgrade.UpgradeTaskStatus;
import dev.holdfast.api.upgrade.UpgradeTaskStatus.State;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.postgres.ReplicationSlot;
import java.time.Duration;
import java.time.Instant;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The primary and the agent of one cluster of a simulated upgrade. It has rows, a fence and replication slots, and rejects
 * the tasks of earlier attempts as the real agent does.
 */
final class SimulatedCluster implements UpgradeAgentApi {

    /** How long standbys take to synchronize a new failover slot. */
    private static final Duration SYNCHRONIZATION_TIME = Duration.ofSeconds(20);

    private static final Set<UpgradeTask> LONG_TASKS = EnumSet.of(UpgradeTask.COPY_DATA, UpgradeTask.COMPARE);
    private static final Set<UpgradeTask> FINAL_TASKS =
            EnumSet.of(UpgradeTask.CLEAN_UP, UpgradeTask.DISCARD, UpgradeTask.RETIRE);

    final ClusterId id;
    final int version;
    final Set<Integer> rows = new HashSet<>();
    boolean acceptsWrites;

    /** The time of creation of the slots of each stream. */
    private final Map<Integer, Instant> slots = new TreeMap<>();

    private final UpgradeWorld world;
    private long generation;
    private boolean ended;
    private Optional<UpgradeTaskRequest> running = Optional.empty();
    private int remainingPolls;

    SimulatedCluster(UpgradeWorld world, String id, int version, boolean acceptsWrites) {
        this.world = world;
        this.id = new ClusterId(id);
        this.version = version;
        this.acceptsWrites = acceptsWrites;
    }

    boolean canSynchronizeSlots() {
        return version >= ReplicationSlot.FIRST_VERSION_WITH_FAILOVER;
    }

    Set<String> failoverSlots() {
        return canSynchronizeSlots()
                ? slots.keySet().stream()
                        .map(stream -> ReplicationSlot.UPGRADE_PREFIX + stream + "_5")
                        .collect(Collectors.toSet())
                : Set.of();
    }

    boolean areSlotsSynchronized() {
        return world.parameters(id).containsKey("sync_replication_slots")
                && slots.values().stream()
                        .allMatch(created -> created.plus(SYNCHRONIZATION_TIME).isBefore(world.now()));
    }

    /** Continues on a standby, which has only the slots that it has synchronized. */
    void promoteStandby() {
        if (!areSlotsSynchronized()) {
            slots.clear();
        }
        running = Optional.empty();
    }

    @Override
    public ServerInventory inspect(InventoryRequest request) {
        return world.overNetwork(() -> PreflightTest.SOURCE.withMajorVersion(version));
    }

    @Override
    public UpgradeTaskStatus run(UpgradeTaskRequest request) {
        return world.overNetwork(() -> poll(request));
    }

    private UpgradeTaskStatus poll(UpgradeTaskRequest request) {
        if (!request.node().equals(world.primaryOf(id))) {
            return new UpgradeTaskStatus(State.FAILED, "Not a primary.");
        }
        boolean isDuringPause = request.task() == UpgradeTask.FENCE || request.task() == UpgradeTask.CATCH_UP;
        long requested = 2L * request.attempt() + (isDuringPause ? 0 : 1);
        if (FINAL_TASKS.contains(request.task())) {
            ended = true;
        } else if (ended || requested < generation) {
            return new UpgradeTaskStatus(State.FAILED, "A later task has superseded this one.");
        }
        if (!running.equals(Optional.of(request))) {
            running = Optional.of(request);
            remainingPolls = world.random.nextInt(LONG_TASKS.contains(request.task()) ? 40 : 2);
        }
        if (remainingPolls-- > 0) {
            return new UpgradeTaskStatus(State.RUNNING, "Working.");
        }
        running = Optional.empty();
        generation = Math.max(generation, requested);
        return execute(request, requested);
    }

    private UpgradeTaskStatus execute(UpgradeTaskRequest request, long requested) {
        SimulatedCluster peer = world.peerOf(this);
        switch (request.task()) {
            case PREPARE, COPY_SCHEMA -> {}
            case FENCE, DISCARD, RETIRE -> acceptsWrites = false;
            case ACTIVATE -> acceptsWrites = true;
            case CLEAN_UP -> {
                acceptsWrites = true;
                slots.clear();
            }
            default -> {
                if (request.task() == UpgradeTask.COPY_DATA && request.attempt() == 0) {
                    peer.slots.putIfAbsent(0, world.now());
                }
                if (acceptsWrites || !peer.slots.containsKey(request.stream())) {
                    return new UpgradeTaskStatus(
                            State.INVALIDATED, "The slot is gone, or the subscriber accepts writes.");
                }
                if (request.task() == UpgradeTask.CATCH_UP) {
                    if (peer.acceptsWrites || peer.generation != requested) {
                        return new UpgradeTaskStatus(State.FAILED, "The publisher is not fenced.");
                    }
                    slots.put(request.attempt(), world.now());
                } else if (request.task() == UpgradeTask.FOLLOW) {
                    slots.clear();
                }
                rows.addAll(peer.rows);
            }
        }
        return new UpgradeTaskStatus(State.SUCCEEDED, "Done.");
    }
}
