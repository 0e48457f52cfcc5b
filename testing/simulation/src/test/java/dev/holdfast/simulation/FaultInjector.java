package dev.holdfast.simulation;

import dev.holdfast.failover.promotion.model.OperatorRequest;
import dev.holdfast.model.health.HealthStatus;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.policy.FailoverPolicy.Durability;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;

/** Injects faults at random times, singly or overlapping, and repairs them. */
final class FaultInjector {

    /** The approximate number of controller steps in a failover. */
    private static final int MAX_CONTROLLER_STEPS = 12;

    /** Applies in both directions. */
    private static final int MAX_CLOCK_SKEW_MILLIS = 3000;

    /** Much longer than the primary's start timeout, and shorter than the recovery timeout after the last fault. */
    private static final int MAX_RECOVERY_MILLIS = 20_000;

    private final SimulationWorld world;

    /** A separate generator, so that long recoveries do not change the other random choices of a seed. */
    private final Random recoveryRandom;

    /** A separate generator, for the same reason. */
    private final Random targetRandom;

    private boolean stopped;

    FaultInjector(SimulationWorld world) {
        this.world = world;
        this.recoveryRandom = new Random(world.seed ^ Long.MAX_VALUE);
        this.targetRandom = new Random(~world.seed * 0x9E3779B97F4A7C15L);
    }

    void start() {
        world.nodes.forEach(node -> node.mayReachTimelineLate = true);
        world.network.unreliable = world.random.nextInt(3) > 0;
        world.scheduler.after(500 + world.random.nextInt(500), this::injectNext);
    }

    private void injectNext() {
        if (stopped) {
            return;
        }
        injectRandomFault();
        world.scheduler.after(100 + world.random.nextInt(world.random.nextInt(4) == 0 ? 300 : 2500), this::injectNext);
    }

    private SimulatedNode randomNode() {
        // Prefer the primary, because it matters most.
        return world.random.nextInt(2) == 0
                ? world.node(world.store.record().primaryState().primary())
                : world.nodes.get(world.random.nextInt(world.nodes.size()));
    }

    private void injectRandomFault() {
        SimulatedNode node = randomNode();
        long duration = 200L + world.random.nextInt(4000);
        if (injectAsyncOnlyFault(node, duration)) {
            return;
        }
        switch (world.random.nextInt(21)) {
            case 0, 1 -> {
                maybeDelayRecovery(node);
                node.crashMachine();
                scheduleRepair(duration, node::boot);
            }
            case 2, 3 -> {
                maybeDelayRecovery(node);
                node.crashPostgres();
            }
            case 4, 5 -> {
                node.freeze();
                scheduleRepair(duration, node::thaw);
            }
            case 6, 7 -> isolate(node, duration);
            case 8, 9 -> cutRandomLinks(duration);
            case 10 -> {
                node.diskFull = true;
                scheduleRepair(duration, () -> node.diskFull = false);
            }
            case 11 -> {
                node.hangsOnPromotion = true;
                scheduleRepair(duration, () -> node.hangsOnPromotion = false);
            }
            case 12 -> node.crashesOnPromotion = true;
            case 13 -> node.rewindFails = world.random.nextBoolean();
            case 14 -> {
                HealthStatus wrong = world.random.nextBoolean() ? HealthStatus.UNHEALTHY : HealthStatus.UNKNOWN;
                world.trace.log(() -> "injected false verdict " + wrong + " for " + node.name);
                world.falseVerdicts.put(node.id, wrong);
                scheduleRepair(duration, () -> world.falseVerdicts.remove(node.id));
            }
            case 15 -> {
                SimulatedController controller = randomController();
                world.trace.log(() -> controller.name + " stalls for " + duration + " ms");
                controller.stalledUntil = world.now() + duration;
            }
            case 16 -> {
                world.trace.log(() -> "the store is unavailable");
                world.store.unavailable = true;
                scheduleRepair(duration, () -> world.store.unavailable = false);
            }
            case 17 -> randomController().crashInStep(1 + world.random.nextInt(MAX_CONTROLLER_STEPS), duration);
            case 18 ->
                world.observers
                        .get(world.random.nextInt(world.observers.size()))
                        .crash(duration);
            case 19 -> skewStoreClock();
            default -> submitOperatorRequest(node);
        }
    }

    private void maybeDelayRecovery(SimulatedNode node) {
        if (recoveryRandom.nextInt(3) == 0) {
            node.recoveryDelay = recoveryRandom.nextInt(MAX_RECOVERY_MILLIS);
        }
    }

    /** Injects faults that apply only if durability may be async. Other seeds keep their random sequence. */
    private boolean injectAsyncOnlyFault(SimulatedNode node, long duration) {
        SimulationOptions options = world.options;
        if (options.durability().isEmpty() && !options.changesDurability()) {
            return false;
        }
        int kind = world.random.nextInt(options.changesDurability() ? 6 : 12);
        if (kind == 0) {
            node.killAgent();
            scheduleRepair(2 * duration, node::restartAgent);
        } else if (kind == 1 && options.changesDurability()) {
            world.declare(world.isDeclaredAsync() ? Durability.QUORUM : Durability.ASYNC);
        }
        return kind == 0 || (kind == 1 && options.changesDurability());
    }

    private SimulatedController randomController() {
        return world.controllers.get(world.random.nextInt(world.controllers.size()));
    }

    /** Fencing an async primary relies on time. Quorum fencing must work with a skewed clock. */
    private void skewStoreClock() {
        if (!world.isDeclaredAsync() && !world.options.changesDurability()) {
            world.store.clockSkew = (long) world.random.nextInt(2 * MAX_CLOCK_SKEW_MILLIS) - MAX_CLOCK_SKEW_MILLIS;
            world.trace.log(() -> "the store's clock is skewed by " + world.store.clockSkew + " ms");
        }
    }

    private void submitOperatorRequest(SimulatedNode node) {
        long epoch = world.store.record().fencingToken().epoch();
        OperatorRequest request = world.random.nextInt(3) > 0
                ? new OperatorRequest.Switchover(epoch, "alice", Optional.empty(), "")
                : new OperatorRequest.Failover(epoch, "alice", target(), false, "a drill");
        world.trace.log(() -> "operator request: " + request);
        world.store.request = Optional.of(request);
        if (world.random.nextInt(3) == 0) {
            world.scheduler.after(300, () -> {
                if (!stopped) {
                    world.store.request = Optional.of(new OperatorRequest.Cancel(
                            world.store.record().fencingToken().epoch(), "alice"));
                }
            });
        }
        if (world.random.nextInt(3) == 0) {
            world.scheduler.after(world.random.nextInt(400), node::crashPostgres);
        }
    }

    private Optional<NodeId> target() {
        return targetRandom.nextBoolean()
                ? Optional.of(world.nodes.get(targetRandom.nextInt(world.nodes.size())).id)
                : Optional.empty();
    }

    private void scheduleRepair(long after, Runnable work) {
        world.scheduler.after(after, work);
    }

    /** Partitions the node from everything, from controllers and observers only, or in one direction only. */
    private void isolate(SimulatedNode node, long duration) {
        int kind = world.random.nextInt(3);
        world.trace.log(() -> node.name + " is partitioned, kind " + kind);
        List<String> peers = new ArrayList<>();
        if (kind == 0) {
            world.nodes.forEach(other -> peers.add(other.name));
        }
        world.controllers.forEach(controller -> peers.add(controller.name));
        world.observers.forEach(observer -> peers.add(observer.name));
        for (String peer : peers) {
            if (kind != 2) {
                cut(peer, node.name, duration);
            }
            cut(node.name, peer, duration);
        }
    }

    private void cutRandomLinks(long duration) {
        List<String> peers = new ArrayList<>();
        world.nodes.forEach(other -> peers.add(other.name));
        world.controllers.forEach(controller -> peers.add(controller.name));
        world.observers.forEach(observer -> peers.add(observer.name));
        peers.add(SimulatedStore.NAME);
        for (int count = 1 + world.random.nextInt(6); count > 0; count--) {
            String from = peers.get(world.random.nextInt(peers.size()));
            String to = peers.get(world.random.nextInt(peers.size()));
            world.trace.log(() -> "cut the link from " + from + " to " + to);
            cut(from, to, duration);
        }
    }

    private void cut(String from, String to, long duration) {
        world.network.cut(from, to);
        scheduleRepair(duration, () -> world.network.heal(from, to));
    }

    /** Repairs all faults and stops injecting new ones. */
    void stop() {
        stopped = true;
        world.trace.log(() -> "fault injection stopped");
        world.network.unreliable = false;
        world.network.healAll();
        world.store.unavailable = false;
        world.falseVerdicts.clear();
        world.store.request = Optional.empty();
        for (SimulatedController controller : world.controllers) {
            controller.stalledUntil = Math.min(controller.stalledUntil, world.now());
            controller.cancelCrash();
        }
        for (SimulatedNode node : world.nodes) {
            node.thaw();
            node.diskFull = false;
            node.hangsOnPromotion = false;
            node.crashesOnPromotion = false;
            node.mayReachTimelineLate = false;
            node.boot();
            node.restartAgent();
        }
    }
}
