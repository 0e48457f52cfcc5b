package dev.holdfast.gateway.overload;

import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.traffic.Limits;
import dev.holdfast.model.traffic.Priority;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.Random;

/**
 * Simulates a cluster with a fixed number of workers, a mean service time of 10 ms and a FIFO queue. Requests arrive at
 * random times, regardless of the outcome of earlier ones.
 */
final class SimulatedCluster {

    private static final double WORK_NANOS = 10e6;
    private static final double SECOND = 1e9;
    private static final Limits ADAPTIVE = new Limits(Optional.empty(), Optional.empty(), true);

    private final int workers;
    private final Random random;
    private final AdmissionController admission = new AdmissionController(new ClusterId("simulated"), 0);
    private final Queue<Arrival> waiting = new ArrayDeque<>();
    private final PriorityQueue<Work> inProgress = new PriorityQueue<>(Comparator.comparingDouble(Work::end));
    private double now;
    private double nextArrival;
    private double slowness = 1;
    private boolean steady;

    private record Arrival(double at, Priority priority) {}

    private record Work(double end, Arrival arrival) {}

    /** The results of one simulated period. */
    record Outcome(
            double goodput, double meanMillis, Map<Priority, Integer> completed, Map<Priority, Integer> rejected) {

        int totalRejected() {
            return rejected(Priority.LOW) + rejected(Priority.HIGH);
        }

        int rejected(Priority priority) {
            return rejected.getOrDefault(priority, 0);
        }

        int completed(Priority priority) {
            return completed.getOrDefault(priority, 0);
        }
    }

    SimulatedCluster(int workers, long seed) {
        this.workers = workers;
        this.random = new Random(seed);
    }

    /** Starts responses that never end. */
    void openEndlessStreams(int requests) {
        for (int i = 0; i < requests; i++) {
            admission.tryAdmit(ADAPTIVE, Priority.NORMAL, Priority.HIGH);
            admission.decrementPendingCount();
        }
    }

    boolean isLimited() {
        return admission.isOverloaded(ADAPTIVE);
    }

    /** Multiplies the service time by this factor, and makes it constant. */
    void slowDown(double times) {
        slowness = times;
        steady = true;
    }

    /**
     * Runs the simulation.
     *
     * @param load as a fraction of the initial capacity
     * @param highShare fraction of requests with high priority; the rest have low priority
     */
    Outcome run(int seconds, double load, double highShare) {
        double end = now + seconds * SECOND;
        nextArrival = now;
        double latencies = 0;
        Map<Priority, Integer> completed = new EnumMap<>(Priority.class);
        Map<Priority, Integer> rejected = new EnumMap<>(Priority.class);
        while (now < end) {
            Work next = inProgress.peek();
            if (next == null || nextArrival < next.end()) {
                now = nextArrival;
                nextArrival += exponential(WORK_NANOS / workers / load);
                Arrival arrival = new Arrival(now, random.nextDouble() < highShare ? Priority.HIGH : Priority.LOW);
                if (admission.tryAdmit(ADAPTIVE, arrival.priority(), Priority.HIGH)
                        == AdmissionController.Decision.ADMITTED) {
                    waiting.add(arrival);
                } else {
                    rejected.merge(arrival.priority(), 1, Integer::sum);
                }
            } else {
                inProgress.remove();
                now = next.end();
                latencies += now - next.arrival().at();
                completed.merge(next.arrival().priority(), 1, Integer::sum);
                admission.recordLatency((long) (now - next.arrival().at()), (long) now);
                admission.decrementPendingCount();
                admission.release();
            }
            while (inProgress.size() < workers && !waiting.isEmpty()) {
                double work = slowness * (steady ? WORK_NANOS : exponential(WORK_NANOS));
                inProgress.add(new Work(now + work, waiting.remove()));
            }
        }
        int all = completed.values().stream().mapToInt(Integer::intValue).sum();
        double capacity = workers * SECOND / WORK_NANOS;
        return new Outcome(all / capacity / seconds, latencies / all / 1e6, completed, rejected);
    }

    private double exponential(double mean) {
        return -Math.log(1 - random.nextDouble()) * mean;
    }
}
