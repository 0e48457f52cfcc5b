package dev.holdfast.simulation;

import dev.holdfast.failover.promotion.model.OperatorRequest;
import java.time.Duration;
import java.util.Optional;
import java.util.Random;

/** Requests node restarts and clones during fault injection, for a subset of the seeds. Other seeds are unaffected. */
final class MaintenanceRequestGenerator {

    private static final int SEED_MODULUS = 10;

    /** No regression seed has this remainder. */
    private static final int SEED_REMAINDER = 5;

    /** Shorter than the faults, so that some restarts are aborted. */
    private static final Duration RESTART_TIMEOUT = Duration.ofSeconds(2);

    private final SimulationWorld world;
    private final Random random;
    private int restartCount;
    private boolean stopped;

    MaintenanceRequestGenerator(SimulationWorld world) {
        this.world = world;
        this.random = new Random(~world.seed);
    }

    void start() {
        if (world.seed % SEED_MODULUS == SEED_REMAINDER) {
            world.scheduler.after(300, this::submitNext);
        }
    }

    private void submitNext() {
        if (stopped) {
            return;
        }
        SimulatedNode node = world.nodes.get(random.nextInt(world.nodes.size()));
        long epoch = world.store.record().fencingToken().epoch();
        OperatorRequest request = random.nextInt(3) == 0
                ? new OperatorRequest.Reinitialize(epoch, "alice", node.id, "a drill")
                : new OperatorRequest.Restart(
                        epoch,
                        "alice",
                        node.id,
                        "restart-" + ++restartCount,
                        RESTART_TIMEOUT,
                        random.nextBoolean(),
                        "a drill");
        if (world.store.request.isEmpty()) {
            world.trace.log(() -> "operator request: " + request);
            world.store.request = Optional.of(request);
        }
        world.scheduler.after(200 + random.nextInt(1500), this::submitNext);
    }

    void stop() {
        stopped = true;
    }
}
