package dev.holdfast.simulation;

import java.util.HashSet;
import java.util.Random;
import java.util.Set;

/** A network that delays, duplicates, reorders and drops messages. Links can be cut in one or both directions. */
final class SimulatedNetwork {

    static final int DEFAULT_LATENCY = 4;

    private record Link(String from, String to) {}

    private final EventScheduler scheduler;
    private final Random random;
    private final Set<Link> cutLinks = new HashSet<>();
    boolean unreliable;

    /** The maximum message latency, in milliseconds. */
    int latency = DEFAULT_LATENCY;

    SimulatedNetwork(EventScheduler scheduler, Random random) {
        this.scheduler = scheduler;
        this.random = random;
    }

    void send(String from, String to, Runnable delivery) {
        if (unreliable && random.nextInt(50) == 0) {
            return;
        }
        deliver(from, to, delivery);
        if (unreliable && random.nextInt(50) == 0) {
            deliver(from, to, delivery);
        }
    }

    private void deliver(String from, String to, Runnable delivery) {
        long delay = randomLatency();
        if (unreliable && random.nextInt(40) == 0) {
            delay += random.nextInt(random.nextInt(5) == 0 ? 3000 : 200);
        }
        scheduler.after(delay, () -> {
            if (canReach(from, to)) {
                delivery.run();
            }
        });
    }

    private long randomLatency() {
        return 1L + random.nextInt(latency);
    }

    boolean canReach(String from, String to) {
        return cutLinks.isEmpty() || !cutLinks.contains(new Link(from, to));
    }

    void cut(String from, String to) {
        cutLinks.add(new Link(from, to));
    }

    void heal(String from, String to) {
        cutLinks.remove(new Link(from, to));
    }

    void healAll() {
        cutLinks.clear();
    }
}
