package dev.holdfast.simulation;

import dev.holdfast.health.isolation.IsolationSettings;
import dev.holdfast.health.opinion.Sighting;
import dev.holdfast.health.probe.CheckTarget;
import dev.holdfast.health.watch.FormerLife;
import dev.holdfast.health.watch.OpinionListener;
import dev.holdfast.health.watch.Watch;
import dev.holdfast.model.health.ObserverId;
import dev.holdfast.model.health.ProbeOutcome;
import dev.holdfast.model.health.ProbeResult;
import dev.holdfast.model.topology.ClusterId;
import dev.holdfast.model.topology.Endpoint;
import dev.holdfast.model.topology.HealthCheck;
import dev.holdfast.model.topology.NodeId;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;

/**
 * A replica of health-service around the watch of production. Its checks go through the simulated network, so what is lost or
 * late there becomes its opinion, and its opinions go to the simulated store.
 */
final class SimulatedObserver implements OpinionListener {

    private static final HealthCheck CHECK = HealthCheck.POSTGRESQL;

    /** As by default. */
    private static final IsolationSettings ISOLATION = new IsolationSettings(Duration.ofSeconds(10), 3);

    private static final int TICK = 50;
    private static final int HEARTBEAT = 1000;
    private static final int STORE_RETRY = 100;
    private static final int EXTRA_CHECKS_EVERY = 100;

    final String name;
    private final ObserverId id;
    private final World world;
    private final Map<NodeId, Endpoint> addresses = new HashMap<>();
    private final Map<NodeId, Slot> slots = new TreeMap<>();
    private Watch watch;
    private long life;
    private boolean publishes;

    /** The checks of one node: one at a time. */
    private static final class Slot {
        final SimulatedNode node;
        final CheckTarget target;
        boolean inFlight;
        /** The newest check, or the one that is due. */
        long check;

        long extraCheckAt = -EXTRA_CHECKS_EVERY;

        Slot(SimulatedNode node, Endpoint address) {
            this.node = node;
            this.target = new CheckTarget(node.id, new ClusterId("orders"), address, CHECK);
        }
    }

    SimulatedObserver(World world, String name) {
        this.world = world;
        this.name = name;
        this.id = new ObserverId(name);
        world.nodes.forEach(node -> addresses.put(node.id, new Endpoint(node.name, 5432)));
        this.watch = watch(FormerLife.NONE);
        begin();
    }

    private Watch watch(FormerLife former) {
        return new Watch(id, ISOLATION, () -> Instant.ofEpochMilli(world.now()), this, former);
    }

    private void begin() {
        Map<NodeId, CheckTarget> targets = new HashMap<>();
        for (SimulatedNode node : world.nodes) {
            Slot slot = new Slot(node, Objects.requireNonNull(addresses.get(node.id)));
            slots.put(node.id, slot);
            targets.put(node.id, slot.target);
            schedule(slot, world.random.nextInt((int) CHECK.interval().toMillis()));
        }
        watch.following(targets);
        after(TICK, this::tick);
        after(0, this::heartbeat);
    }

    /** Loses all that is not in the store, and comes back later. */
    void die(long lasts) {
        world.story.tell(() -> name + " dies");
        life++;
        slots.clear();
        publishes = false;
        after(lasts, () -> {
            world.story.tell(() -> name + " is back");
            watch = watch(world.store.verdicts.formerLife(id, addresses));
            begin();
        });
    }

    private void after(long millis, Runnable work) {
        long mine = life;
        world.schedule.after(millis, () -> {
            if (mine == life) {
                work.run();
            }
        });
    }

    private void tick() {
        watch.ticked(Duration.ofMillis(world.now()));
        after(TICK, this::tick);
    }

    private void heartbeat() {
        if (world.store.hears(name)) {
            world.store.verdicts.heartbeat(id);
        }
        after(HEARTBEAT, this::heartbeat);
    }

    private void schedule(Slot slot, long delay) {
        long due = slot.check;
        after(delay, () -> {
            if (slot.check == due) {
                check(slot);
            }
        });
    }

    private void check(Slot slot) {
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
                () -> node.check(
                        outcome -> world.network.send(node.name, name, () -> end(slot, check, startedAt, outcome))));
        after(CHECK.timeout().toMillis(), () -> end(slot, check, startedAt, ProbeOutcome.TIMEOUT));
    }

    private void end(Slot slot, long check, long startedAt, ProbeOutcome outcome) {
        // An answer may come twice, after its time, or to one who has died since.
        if (!slot.inFlight || slot.check != check || slots.get(slot.node.id) != slot) {
            return;
        }
        slot.inFlight = false;
        Duration from = Duration.ofMillis(startedAt);
        Duration to = Duration.ofMillis(world.now());
        Duration pause = watch.checked(
                slot.target,
                new Sighting(outcome, from, to),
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
    public void lookAround(Set<NodeId> nodes) {
        // In an order of our own: that of a set may be another in each run of the same seed.
        nodes.stream().sorted().forEach(node -> after(0, () -> checkSoon(Objects.requireNonNull(slots.get(node)))));
    }

    @Override
    public void lookAgain(Set<NodeId> nodes) {
        lookAround(nodes);
    }

    private void checkSoon(Slot slot) {
        if (!slot.inFlight && world.now() - slot.extraCheckAt >= EXTRA_CHECKS_EVERY) {
            slot.extraCheckAt = world.now();
            check(slot);
        }
    }

    private void publishAfter(long millis) {
        if (!publishes) {
            publishes = true;
            after(millis + 1 + world.random.nextInt(4), this::publish);
        }
    }

    private void publish() {
        publishes = false;
        if (!world.store.hears(name)) {
            publishAfter(STORE_RETRY);
        } else if (watch.isolation().isolated()) {
            world.store.verdicts.isolate(id, true);
        } else {
            watch.allHeld().forEach(held -> world.store.verdicts.vote(held.opinion()));
            world.store.verdicts.isolate(id, false);
        }
    }
}
