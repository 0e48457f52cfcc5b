package dev.holdfast.simulation;

import dev.holdfast.failover.promotion.OperatorRequest;
import java.time.Duration;
import java.util.Optional;
import java.util.Random;

/** Has nodes restarted and cloned while things break, in some of the worlds; the others stay as they were without it. */
final class NodeRequests {

    private static final int ONE_WORLD_IN = 10;

    /** Seeds that are kept as tests don't end in it. */
    private static final int ENDS_IN = 5;

    /** Shorter than the faults last, so that restarts are given up too. */
    private static final Duration LIMIT = Duration.ofSeconds(2);

    private final World world;
    private final Random random;
    private int asked;
    private boolean over;

    NodeRequests(World world) {
        this.world = world;
        this.random = new Random(~world.seed);
    }

    void begin() {
        if (world.seed % ONE_WORLD_IN == ENDS_IN) {
            world.schedule.after(300, this::next);
        }
    }

    private void next() {
        if (over) {
            return;
        }
        SimulatedNode node = world.nodes.get(random.nextInt(world.nodes.size()));
        long epoch = world.store.record().number().epoch();
        OperatorRequest request = random.nextInt(3) == 0
                ? new OperatorRequest.Reinitialise(epoch, "alice", node.id, "a drill")
                : new OperatorRequest.Restart(
                        epoch, "alice", node.id, "restart-" + ++asked, LIMIT, random.nextBoolean(), "a drill");
        if (world.store.request.isEmpty()) {
            world.story.tell(() -> "asked: " + request);
            world.store.request = Optional.of(request);
        }
        world.schedule.after(200 + random.nextInt(1500), this::next);
    }

    void end() {
        over = true;
    }
}
