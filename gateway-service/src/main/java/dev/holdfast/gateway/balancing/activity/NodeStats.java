package dev.holdfast.gateway.balancing.activity;

import dev.holdfast.gateway.balancing.NodeLoad;
import dev.holdfast.gateway.balancing.PeakEwmaLatency;
import dev.holdfast.gateway.balancing.activity.NodeActivity.ObservedFailure;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.id.RegionId;
import dev.holdfast.model.traffic.LatencyHistogram;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.concurrent.atomic.LongAdder;
import org.jspecify.annotations.Nullable;

/** Request statistics for one node and one cluster. Thread-safe. */
public final class NodeStats implements NodeLoad {

    /** The weight of the newest response in {@link #errorRate}. */
    private static final double ERROR_RATE_GAIN = 1.0 / 8;

    /** A lower error rate becomes 0, so that a node without errors needs no write per response. */
    private static final double MIN_ERROR_RATE = 0.01;

    /** About half of the time after which a probe fails, so that nodes that fall silent together are all recognized. */
    private static final long SILENT_NANOS = Duration.ofMillis(100).toNanos();

    private final NodeId node;
    private final ClusterId cluster;
    private final Optional<RegionId> region;
    private final AtomicInteger outstanding = new AtomicInteger();
    private final PeakEwmaLatency latency = new PeakEwmaLatency();
    private final LongAdder responses = new LongAdder();
    private final LongAdder errors = new LongAdder();
    private final LongAdder clientErrors = new LongAdder();
    private final LongAdder totalLatencyNanos = new LongAdder();
    private final AtomicLongArray latencyBuckets = new AtomicLongArray(LatencyHistogram.BUCKETS);
    private volatile double errorRate;
    private volatile long lastResponseAt;
    private volatile boolean hasResponded;
    private volatile long firstUnansweredAt;
    private volatile boolean hasUnanswered;
    private volatile boolean lastAttemptFailed;
    private volatile long lostAt;
    private volatile boolean wasLost;
    private volatile @Nullable ObservedFailure lastFailure;

    /** @param region empty if the node is no longer in the routing table */
    NodeStats(NodeId node, ClusterId cluster, Optional<RegionId> region) {
        this.node = node;
        this.cluster = cluster;
        this.region = region;
    }

    public NodeId node() {
        return node;
    }

    public ClusterId cluster() {
        return cluster;
    }

    Optional<RegionId> region() {
        return region;
    }

    /**
     * Counts a new in-flight request, unless that would exceed {@code limit}. The counter is incremented before the
     * check, so that concurrent callers cannot exceed the limit. After a result of true, the caller must call
     * {@link #endRequest}.
     */
    public boolean tryBeginRequest(int limit) {
        if (outstanding.incrementAndGet() > limit) {
            outstanding.decrementAndGet();
            return false;
        }
        return true;
    }

    public void endRequest() {
        outstanding.decrementAndGet();
    }

    /** Returns the number of in-flight requests, including those whose response body is still streaming. */
    @Override
    public int outstanding() {
        return outstanding.get();
    }

    /** Records a response and the time to its headers. A missing response counts as an error. */
    public void recordResponse(long nanos, boolean error) {
        responses.increment();
        totalLatencyNanos.add(nanos);
        if (error) {
            errors.increment();
        }
        updateErrorRate(error);
    }

    /** Records the time until a response other than an error ended, or until its attempt was abandoned. */
    public void recordResponseTime(long nanos) {
        latencyBuckets.incrementAndGet(LatencyHistogram.bucketOf(nanos));
    }

    /** Reverts {@link #recordResponseTime}. */
    public void removeResponseTime(long nanos) {
        latencyBuckets.decrementAndGet(LatencyHistogram.bucketOf(nanos));
    }

    /** Turns a recorded response into an error, because its body or trailers failed. */
    public void recordLateError() {
        errors.increment();
        updateErrorRate(true);
    }

    /** One of two concurrent updates may be lost. */
    private void updateErrorRate(boolean error) {
        double before = errorRate;
        if (error || before > 0) {
            double after = before + ERROR_RATE_GAIN * ((error ? 1 : 0) - before);
            errorRate = after < MIN_ERROR_RATE ? 0 : after;
        }
    }

    @Override
    public double errorRate() {
        return errorRate;
    }

    long responses() {
        return responses.sum();
    }

    /** Read this before {@link #responses}, so that it cannot exceed them. */
    long errors() {
        return errors.sum();
    }

    Duration totalLatency() {
        return Duration.ofNanos(totalLatencyNanos.sum());
    }

    LatencyHistogram latencyHistogram() {
        return LatencyHistogram.of(latencyBuckets::get);
    }

    /** Records that the node responded to a request at the monotonic time {@code now}. */
    public void markResponded(long now) {
        lastResponseAt = now;
        hasResponded = true;
        hasUnanswered = false;
    }

    /** Records that a request is sent to the node at the monotonic time {@code now}. */
    public void markSent(long now) {
        if (!hasUnanswered) {
            firstUnansweredAt = now;
            hasUnanswered = true;
        }
    }

    @Override
    public boolean isSilent(long now) {
        return hasUnanswered && now - firstUnansweredAt >= SILENT_NANOS && (outstanding() > 0 || lastAttemptFailed);
    }

    public void setLastAttemptFailed(boolean failed) {
        if (lastAttemptFailed != failed) {
            lastAttemptFailed = failed;
        }
    }

    @Override
    public boolean hasLastAttemptFailed() {
        return lastAttemptFailed;
    }

    /** Records that the requests that are waiting for the node at {@code now} are not expected to get a response. */
    public void markLost(long now) {
        lostAt = now;
        wasLost = true;
    }

    /** Returns whether {@link #markLost} has been called since the given monotonic time. */
    public boolean wasLostSince(long since) {
        return wasLost && lostAt - since >= 0;
    }

    /** Notes that a recorded response has a 4xx status. */
    public void recordClientError() {
        clientErrors.increment();
    }

    /** Read this before {@link #responses}, so that it cannot exceed them. */
    long clientErrors() {
        return clientErrors.sum();
    }

    /** Returns whether the node has responded to any request since the given monotonic time. */
    public boolean hasRespondedSince(long since) {
        return hasResponded && lastResponseAt - since >= 0;
    }

    /** Returns the monotonic time of the last response, or {@code since} if there has been none since then. */
    public long lastResponseSince(long since) {
        long last = lastResponseAt;
        return hasResponded && last - since >= 0 ? last : since;
    }

    /** Records the latency of a response, or the time spent waiting for one that did not arrive. */
    public void recordLatency(long nanos, long now) {
        latency.record(nanos, now);
    }

    @Override
    public double latency(long now) {
        return latency.estimateAt(now);
    }

    public void recordFailure(ObservedFailure failure) {
        lastFailure = failure;
    }

    public Optional<ObservedFailure> lastFailure() {
        return Optional.ofNullable(lastFailure);
    }
}
