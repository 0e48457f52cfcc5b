package dev.holdfast.simulation;

import dev.holdfast.health.isolation.IsolationSettings;
import dev.holdfast.health.opinion.CheckSample;
import dev.holdfast.health.probe.CheckTarget;
import dev.holdfast.health.watch.OpinionListener;
import dev.holdfast.health.watch.OpinionTracker;
import dev.holdfast.health.watch.RestoredState;
import dev.holdfast.model.check.HealthCheck;
import dev.holdfast.model.health.ObserverId;
import dev.holdfast.model.health.ProbeOutcome;
import dev.holdfast.model.health.ProbeResult;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.network.Endpoint;
import dev.holdfast.model.traffic.NodeTls;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;

/**
 * A simulated health-service replica that uses the production opinion tracker. Its checks pass through the simulated
 * network, so loss and delay affect its opinions, which it writes to the simulated store.
 */
final class SimulatedObserver implements OpinionListener {

    private static final HealthCheck CHECK = HealthCheck.POSTGRESQL;

    /** The default settings. */
    private static final IsolationSettings ISOLATION = new IsolationSettings(Duration.ofSeconds(10), 3);

    private static final int TICK = 50;
    private static final int HEARTBEAT = 1000;
    private static final int STORE_RETRY = 100;
    private static final int EXTRA_CHECK_INTERVAL = 100;

    final String name;
    private final ObserverId id;
    private final SimulationWorld world;
    private final Map<NodeId, Endpoint> addresses = new HashMap<>();
    private final Map<NodeId, ProbeSlot> slots = new TreeMap<>();
    private OpinionTracker opinionTracker;
    private long incarnation;
    private boolean publishScheduled;

    /** The check state of one node. At most one check is in flight. */
    private static final class ProbeSlot {
        final SimulatedNode node;
        final CheckTarget target;
        boolean inFlight;
        /** The sequence number of the latest or next due check. */
        long check;

        long extraCheckAt = -EXTRA_CHECK_INTERVAL;

        ProbeSlot(SimulatedNode node, Endpoint address) {
            this.node = node;
            this.target = new CheckTarget(node.id, new ClusterId("orders"), address, CHECK, NodeTls.DEFAULT);
        }
    }

    SimulatedObserver(SimulationWorld world, String name) {
        this.world = world;
        this.name = name;
        this.id = new ObserverId(name);
        world.nodes.forEach(node -> addresses.put(node.id, new Endpoint(node.name, 5432)));
        this.opinionTracker = newTracker(RestoredState.NONE);
        start();
    }

    private OpinionTracker newTracker(RestoredState restored) {
        return new OpinionTracker(id, ISOLATION, () -> Instant.ofEpochMilli(world.now()), this, restored);
    }

    private void start() {
        Map<NodeId, CheckTarget> targets = new HashMap<>();
        for (SimulatedNode node : world.nodes) {
            ProbeSlot slot = new ProbeSlot(node, Objects.requireNonNull(addresses.get(node.id)));
            slots.put(node.id, slot);
            targets.put(node.id, slot.target);
            schedule(slot, world.random.nextInt((int) CHECK.interval().toMillis()));
        }
        opinionTracker.onTargetsChanged(targets);
        after(TICK, this::tick);
        after(0, this::heartbeat);
    }

    /** Crashes the observer, which loses all state that is not in the store, and restarts it later. */
    void crash(long downtime) {
        world.trace.log(() -> name + " crashes");
        incarnation++;
        slots.clear();
        publishScheduled = false;
        after(downtime, () -> {
            world.trace.log(() -> name + " restarts");
            opinionTracker = newTracker(world.store.verdicts.restoredState(id, addresses));
            start();
        });
    }

    private void after(long millis, Runnable work) {
        long expectedIncarnation = incarnation;
        world.scheduler.after(millis, () -> {
            if (expectedIncarnation == incarnation) {
                work.run();
            }
        });
    }

    private void tick() {
        opinionTracker.onTick(Duration.ofMillis(world.now()));
        after(TICK, this::tick);
    }

    private void heartbeat() {
        if (world.store.canReceiveFrom(name)) {
            world.store.verdicts.heartbeat(id);
        }
        after(HEARTBEAT, this::heartbeat);
    }

    private void schedule(ProbeSlot slot, long delay) {
        long due = slot.check;
        after(delay, () -> {
            if (slot.check == due) {
                check(slot);
            }
        });
    }

    private void check(ProbeSlot slot) {
        if (slot.inFlight) {
            return;
        }
        slot.inFlight = true;
        long check = ++slot.check;
        long startedAt = world.now();
        SimulatedNode node = slot.node;
        world.network.send(
                name,
                node.name,
                () -> node.check(outcome ->
                        world.network.send(node.name, name, () -> completeCheck(slot, check, startedAt, outcome))));
        after(CHECK.timeout().toMillis(), () -> completeCheck(slot, check, startedAt, ProbeOutcome.TIMEOUT));
    }

    private void completeCheck(ProbeSlot slot, long check, long startedAt, ProbeOutcome outcome) {
        // A response may be duplicated, arrive after the timeout, or arrive after the observer has restarted.
        if (!slot.inFlight || slot.check != check || slots.get(slot.node.id) != slot) {
            return;
        }
        slot.inFlight = false;
        Duration from = Duration.ofMillis(startedAt);
        Duration to = Duration.ofMillis(world.now());
        Duration pause = opinionTracker.onCheckCompleted(
                slot.target,
                new CheckSample(outcome, from, to),
                new ProbeResult(outcome, Instant.ofEpochMilli(world.now()), to.minus(from), "simulated"));
        double early = CHECK.jitter() * world.random.nextDouble();
        schedule(slot, Math.max(0, startedAt + (long) (pause.toMillis() * (1 - early)) - world.now()));
    }

    @Override
    public void opinionChanged(NodeId node) {
        publishAfter(0);
    }

    @Override
    public void isolationChanged() {
        publishAfter(0);
    }

    @Override
    public void requestUrgentChecks(Set<NodeId> nodes) {
        // Sort the nodes, because the iteration order of a set may differ between runs of the same seed.
        nodes.stream().sorted().forEach(node -> after(0, () -> checkSoon(Objects.requireNonNull(slots.get(node)))));
    }

    @Override
    public void requestRechecks(Set<NodeId> nodes) {
        requestUrgentChecks(nodes);
    }

    private void checkSoon(ProbeSlot slot) {
        if (!slot.inFlight && world.now() - slot.extraCheckAt >= EXTRA_CHECK_INTERVAL) {
            slot.extraCheckAt = world.now();
            check(slot);
        }
    }

    private void publishAfter(long millis) {
        if (!publishScheduled) {
            publishScheduled = true;
            after(millis + 1 + world.random.nextInt(4), this::publish);
        }
    }

    private void publish() {
        publishScheduled = false;
        if (!world.store.canReceiveFrom(name)) {
            publishAfter(STORE_RETRY);
        } else if (opinionTracker.isolation().isolated()) {
            world.store.verdicts.setIsolated(id, true);
        } else {
            opinionTracker.allOpinions().forEach(held -> world.store.verdicts.vote(held.opinion()));
            world.store.verdicts.setIsolated(id, false);
        }
    }
}
