package dev.holdfast.simulation;

import dev.holdfast.failover.promotion.OperatorRequest;
import dev.holdfast.model.health.HealthStatus;
import dev.holdfast.model.replication.FailoverPolicy.Durability;
import dev.holdfast.model.topology.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;

/** Breaks things at random times, one, or several at once, and mends them. */
final class Faults {

    /** A failover takes a controller about so many steps. */
    private static final int MOST_STEPS = 12;

    /** In milliseconds, either way. */
    private static final int MOST_CLOCK_ERROR = 3000;

    /** In milliseconds: much longer than a primary may take to start, and shorter than the patience after the last fault. */
    private static final int MOST_RECOVERY = 20_000;

    private final World world;

    /** Of its own, so that the worlds are what they were without long recoveries. */
    private final Random recoveries;

    /** Likewise. */
    private final Random targets;

    private boolean over;

    Faults(World world) {
        this.world = world;
        this.recoveries = new Random(world.seed ^ Long.MAX_VALUE);
        this.targets = new Random(~world.seed * 0x9E3779B97F4A7C15L);
    }

    void begin() {
        world.network.troubled = world.random.nextInt(3) > 0;
        world.schedule.after(500 + world.random.nextInt(500), this::next);
    }

    private void next() {
        if (over) {
            return;
        }
        breakSomething();
        world.schedule.after(100 + world.random.nextInt(world.random.nextInt(4) == 0 ? 300 : 2500), this::next);
    }

    private SimulatedNode anyNode() {
        // The primary is the one that matters most.
        return world.random.nextInt(2) == 0
                ? world.node(world.store.record().reign().primary())
                : world.nodes.get(world.random.nextInt(world.nodes.size()));
    }

    private void breakSomething() {
        SimulatedNode node = anyNode();
        long lasts = 200L + world.random.nextInt(4000);
        if (extraordinary(node, lasts)) {
            return;
        }
        switch (world.random.nextInt(21)) {
            case 0, 1 -> {
                sometimesRecoversForLong(node);
                node.crashMachine();
                mend(lasts, node::boot);
            }
            case 2, 3 -> {
                sometimesRecoversForLong(node);
                node.crashPostgres();
            }
            case 4, 5 -> {
                node.freeze();
                mend(lasts, node::thaw);
            }
            case 6, 7 -> isolate(node, lasts);
            case 8, 9 -> cutSomeWays(lasts);
            case 10 -> {
                node.diskFull = true;
                mend(lasts, () -> node.diskFull = false);
            }
            case 11 -> {
                node.hangsOnPromotion = true;
                mend(lasts, () -> node.hangsOnPromotion = false);
            }
            case 12 -> node.diesOnPromotion = true;
            case 13 -> node.rewindFails = world.random.nextBoolean();
            case 14 -> {
                HealthStatus wrong = world.random.nextBoolean() ? HealthStatus.UNHEALTHY : HealthStatus.UNKNOWN;
                world.story.tell(() -> "the verdict on " + node.name + " is " + wrong + ", wrongly");
                world.wrongVerdicts.put(node.id, wrong);
                mend(lasts, () -> world.wrongVerdicts.remove(node.id));
            }
            case 15 -> {
                SimulatedController controller = anyController();
                world.story.tell(() -> controller.name + " stalls for " + lasts + " ms");
                controller.stalledUntil = world.now() + lasts;
            }
            case 16 -> {
                world.story.tell(() -> "the store is away");
                world.store.away = true;
                mend(lasts, () -> world.store.away = false);
            }
            case 17 -> anyController().dieInStep(1 + world.random.nextInt(MOST_STEPS), lasts);
            case 18 ->
                world.observers
                        .get(world.random.nextInt(world.observers.size()))
                        .die(lasts);
            case 19 -> misadjustTheStoresClock();
            default -> ask(node);
        }
    }

    private void sometimesRecoversForLong(SimulatedNode node) {
        if (recoveries.nextInt(3) == 0) {
            node.recoversFor = recoveries.nextInt(MOST_RECOVERY);
        }
    }

    /** What happens only where durability may be async; elsewhere the seeds' stories stay what they were. */
    private boolean extraordinary(SimulatedNode node, long lasts) {
        Options options = world.options;
        if (options.durability().isEmpty() && !options.changesDurability()) {
            return false;
        }
        int kind = world.random.nextInt(options.changesDurability() ? 6 : 12);
        if (kind == 0) {
            node.killAgent();
            mend(2 * lasts, node::restartAgent);
        } else if (kind == 1 && options.changesDurability()) {
            world.declare(world.isDeclaredAsync() ? Durability.QUORUM : Durability.ASYNC);
        }
        return kind == 0 || (kind == 1 && options.changesDurability());
    }

    private SimulatedController anyController() {
        return world.controllers.get(world.random.nextInt(world.controllers.size()));
    }

    /** Only time proves an async primary harmless; quorum has to do without. */
    private void misadjustTheStoresClock() {
        if (!world.isDeclaredAsync() && !world.options.changesDurability()) {
            world.store.clockError = (long) world.random.nextInt(2 * MOST_CLOCK_ERROR) - MOST_CLOCK_ERROR;
            world.story.tell(() -> "the store's clock is wrong by " + world.store.clockError + " ms");
        }
    }

    private void ask(SimulatedNode node) {
        long epoch = world.store.record().number().epoch();
        OperatorRequest request = world.random.nextInt(3) > 0
                ? new OperatorRequest.Switchover(epoch, "alice", Optional.empty(), "")
                : new OperatorRequest.Failover(epoch, "alice", target(), false, "a drill");
        world.story.tell(() -> "asked: " + request);
        world.store.request = Optional.of(request);
        if (world.random.nextInt(3) == 0) {
            world.schedule.after(300, () -> {
                if (!over) {
                    world.store.request = Optional.of(new OperatorRequest.Cancel(
                            world.store.record().number().epoch(), "alice"));
                }
            });
        }
        if (world.random.nextInt(3) == 0) {
            world.schedule.after(world.random.nextInt(400), node::crashPostgres);
        }
    }

    private Optional<NodeId> target() {
        return targets.nextBoolean()
                ? Optional.of(world.nodes.get(targets.nextInt(world.nodes.size())).id)
                : Optional.empty();
    }

    private void mend(long after, Runnable work) {
        world.schedule.after(after, work);
    }

    /** Cuts the node off from everything, or only from controllers and observers, or only one way. */
    private void isolate(SimulatedNode node, long lasts) {
        int kind = world.random.nextInt(3);
        world.story.tell(() -> node.name + " is cut off, kind " + kind);
        List<String> ends = new ArrayList<>();
        if (kind == 0) {
            world.nodes.forEach(other -> ends.add(other.name));
        }
        world.controllers.forEach(controller -> ends.add(controller.name));
        world.observers.forEach(observer -> ends.add(observer.name));
        for (String end : ends) {
            if (kind != 2) {
                cut(end, node.name, lasts);
            }
            cut(node.name, end, lasts);
        }
    }

    private void cutSomeWays(long lasts) {
        List<String> ends = new ArrayList<>();
        world.nodes.forEach(other -> ends.add(other.name));
        world.controllers.forEach(controller -> ends.add(controller.name));
        world.observers.forEach(observer -> ends.add(observer.name));
        ends.add(SimulatedStore.NAME);
        for (int count = 1 + world.random.nextInt(6); count > 0; count--) {
            String from = ends.get(world.random.nextInt(ends.size()));
            String to = ends.get(world.random.nextInt(ends.size()));
            world.story.tell(() -> "cut from " + from + " to " + to);
            cut(from, to, lasts);
        }
    }

    private void cut(String from, String to, long lasts) {
        world.network.cut(from, to);
        mend(lasts, () -> world.network.mend(from, to));
    }

    /** Everything is mended, and nothing more breaks. */
    void end() {
        over = true;
        world.story.tell(() -> "the faults end");
        world.network.troubled = false;
        world.network.mendAll();
        world.store.away = false;
        world.wrongVerdicts.clear();
        world.store.request = Optional.empty();
        for (SimulatedController controller : world.controllers) {
            controller.stalledUntil = Math.min(controller.stalledUntil, world.now());
            controller.liveOn();
        }
        for (SimulatedNode node : world.nodes) {
            node.thaw();
            node.diskFull = false;
            node.hangsOnPromotion = false;
            node.diesOnPromotion = false;
            node.boot();
            node.restartAgent();
        }
    }
}
