package dev.holdfast.gateway.overload;

import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Derives a cluster's concurrency limit from latency, to prevent queuing. There is no limit until requests queue, which
 * shows when even the 10th percentile of recent latency is several times the baseline. A burst or a few slow requests
 * do not have that effect, but a queue that delays every request does.
 *
 * <p>The initial limit follows from Little's law: the requests that the nodes complete in the baseline latency, plus
 * twice as many waiting, so that the nodes are never idle. The limit rises while the queue is short and requests are
 * rejected, and falls while the queue is long. It is removed after a window without rejections, or when no request is
 * pending.
 *
 * <p>Each limit is also an experiment. If far fewer requests are in flight and latency does not improve, the cluster
 * has become slower rather than queued, and the new latency becomes the baseline.
 *
 * <p>Thread-safe.
 */
public final class AdaptiveConcurrencyLimit {

    /** No limit. */
    public static final int NONE = Integer.MAX_VALUE;

    /** Fewer requests are not an overload: a single-threaded node can have this many waiting by chance. */
    private static final int MIN_LIMIT = 20;

    private static final long WINDOW_NANOS = Duration.ofMillis(500).toNanos();

    /** Fewer samples are not significant, so the window is extended until it has this many. */
    private static final int MIN_SAMPLES = 50;

    /** The additional delay that indicates queuing, as a multiple of the baseline latency. */
    private static final int QUEUING_FACTOR = 2;

    /** Shorter delays may be pauses of a machine or of the gateway's threads. */
    private static final double MIN_QUEUING_NANOS = Duration.ofMillis(10).toNanos();

    /** Half of the minimum value, so that the time elapsed since then cannot overflow. */
    private static final long LONG_AGO = Long.MIN_VALUE / 2;

    private final LatencySampler latencySampler = new LatencySampler();
    private final long origin;
    private long windowStart;
    private long lastResponseAt;
    private LatencySampler.@Nullable Summary baseline;
    private Experiment experiment = CONFIRMED;

    /** Whether requests that were admitted earlier still exceed the initial limit. They are not sampled. */
    private boolean draining;

    private long drainedAt;

    private volatile int limit = NONE;
    private volatile boolean rejected;

    /** The in-flight requests and their mean latency when the initial limit was set. */
    private record Experiment(double inFlight, double mean) {}

    /** Queuing is confirmed, because the limit reduced latency. No limit is low enough to reverse this result. */
    private static final Experiment CONFIRMED = new Experiment(0, 0);

    public AdaptiveConcurrencyLimit(long now) {
        this.origin = now;
    }

    public int limit() {
        return limit;
    }

    /** Records that this limit rejected a request. */
    public void recordRejection() {
        rejected = true;
    }

    /**
     * Records the latency of a response.
     *
     * @param inFlight the cluster's pending requests at that moment
     */
    public synchronized void recordLatency(long nanos, int inFlight, long now) {
        long time = now - origin;
        if (draining && inFlight <= limit) {
            draining = false;
            drainedAt = time;
            windowStart = time;
        }
        if (draining || time - nanos < drainedAt) {
            return;
        }
        if (limit == NONE && time - lastResponseAt > WINDOW_NANOS) {
            // Throughput cannot be measured across an idle period. Only the initial limit needs the throughput, and
            // while a limit is in effect, slow responses arrive in batches.
            latencySampler.clear();
            windowStart = time;
        }
        lastResponseAt = time;
        latencySampler.add(nanos);
        long elapsed = time - windowStart;
        if (elapsed >= WINDOW_NANOS && latencySampler.count() >= MIN_SAMPLES) {
            double throughput = (double) latencySampler.count() / elapsed;
            limit = computeLimit(latencySampler.summarizeAndReset(), throughput);
            windowStart = time;
            rejected = false;
        }
    }

    /** Removes the limit. Called when no request is pending, so that there is no queue. */
    public synchronized void reset() {
        limit = NONE;
        draining = false;
        lastResponseAt = LONG_AGO;
    }

    private int computeLimit(LatencySampler.Summary observed, double throughput) {
        LatencySampler.Summary currentBaseline = baseline;
        if (currentBaseline == null) {
            baseline = observed;
            return NONE;
        }
        double queuingDelay = Math.max(QUEUING_FACTOR * currentBaseline.mean(), MIN_QUEUING_NANOS);
        boolean queuing = observed.p10() - currentBaseline.p10() > queuingDelay;
        if (limit == NONE) {
            if (!queuing) {
                baseline = currentBaseline.smoothedToward(observed);
                return NONE;
            }
            experiment = new Experiment(throughput * observed.mean(), observed.mean());
            draining = true;
            return clamp(throughput * (currentBaseline.mean() + queuingDelay));
        }
        if (!rejected) {
            return NONE;
        }
        if (observed.mean() < experiment.mean() * 0.8) {
            experiment = CONFIRMED;
        } else if (queuing && limit < experiment.inFlight() * 0.6) {
            baseline = observed;
            return NONE;
        }
        return queuing ? clamp(limit * 0.8) : (int) Math.min(limit * 1.1 + 1, NONE - 1);
    }

    private static int clamp(double requests) {
        return (int) Math.max(MIN_LIMIT, Math.min(requests, NONE - 1));
    }
}
