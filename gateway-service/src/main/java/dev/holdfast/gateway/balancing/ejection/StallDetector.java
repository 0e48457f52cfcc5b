package dev.holdfast.gateway.balancing.ejection;

import dev.holdfast.model.id.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Finds the nodes that respond to no request while their peers do, among nodes that receive the same kinds of requests.
 *
 * <p>A run is the requests that a node has received since its last response. The node has stalled if its run is too long
 * to be chance, and a peer has quickly served a request that was sent later. How long a run can be by chance is learned
 * from those that a quick response ended while their first request kept waiting. See docs/adr/0077-route-on-gateway-evidence.md.
 *
 * <p>All times are nanoseconds on the monotonic clock. Thread-safe.
 */
public final class StallDetector {

    /** Longer than ordinary garbage collection and scheduling pauses. */
    private static final long MIN_WAIT = Duration.ofMillis(250).toNanos();

    /** Limits the extra time that a node gets because it may merely be slower than its peers. */
    private static final long MAX_TOLERATED_WAIT = 9 * MIN_WAIT;

    /** A request is overdue when it has waited this many times as long as one that was served. */
    private static final int SLOWDOWN = 4;

    /** Requests that are closer together can have one cause, such as a page that loads several reports. */
    private static final long SPACING = Duration.ofMillis(100).toNanos();

    /** With fewer, a long poll and the one that follows it would suffice. */
    private static final int MIN_RUN = 3;

    /** The required run is this many times as long as the longest one of a working node. */
    private static final int RUN_MARGIN = 4;

    private static final long RUN_MEMORY = Duration.ofMinutes(10).toNanos();

    /** For this long after a stall, the likely cause of an overdue request is another stalled node. */
    private static final long STALL_MEMORY = Duration.ofSeconds(10).toNanos();

    /** A quiet service has too few requests to test each node in time, so its silence for this long counts as a stall. */
    private static final long LONG_SILENCE = Duration.ofSeconds(2).toNanos();

    /** When no node has served for this long, each unhealthy one gets one request in this time. */
    private static final long LAST_RESORT_INTERVAL = Duration.ofSeconds(1).toNanos();

    private static final long CHECK_INTERVAL = Duration.ofMillis(25).toNanos();

    /**
     * The result of a check.
     *
     * @param stalled the nodes that have just been found stalled
     * @param allSilent whether no node responds, not even the one that served last, so that there is no peer to compare with
     * @param failedRequests for each node, the abandoned requests that have turned out to be failures
     * @param waited how long ago the first of them was sent
     */
    public record Findings(List<NodeId> stalled, boolean allSilent, Map<NodeId, Integer> failedRequests, long waited) {

        public static final Findings NONE = new Findings(List.of(), false, Map.of(), 0);
    }

    /** Guarded by itself. */
    private static final class Run {

        /** Counts only the requests that are independent of the previous one, up to the required number. */
        private int length;

        private int requests;

        /** The requests that come from other nodes. They arrive in bursts that say nothing about the service. */
        private int moved;

        private long firstAt;
        private long lastAt;
        private long lastKey;

        /** The most requests that another node has left unanswered in a row during this run, before it responded. */
        private int longestPeerRun;

        /** Requests whose clients have left, and that may have been long polls. */
        private int abandoned;

        /** Whether the node is known to be at fault, so that the run is not chance and abandoned requests are failures. */
        private boolean hasFailed;

        /** When the last run ended that had such failures. Its remaining requests have waited for the same fault. */
        private OptionalLong failedUntil = OptionalLong.empty();

        /** The least wait for this node. It outlasts the run. */
        private long toleratedWait;

        /** The overtaken requests of the previous run, until it is clear that the node had not merely paused. */
        private @Nullable Overtaken overtaken;

        synchronized void add(long key, long now, int limit) {
            if (length == 0) {
                firstAt = now;
                requests = 0;
                moved = 0;
                longestPeerRun = 0;
                hasFailed = false;
            }
            requests++;
            if (length == 0 || (length < limit && now - lastAt >= SPACING && (key == 0 || key != lastKey))) {
                length++;
                lastAt = now;
                lastKey = key;
            }
        }

        synchronized void end() {
            length = 0;
            abandoned = 0;
        }

        /** Returns whether the request that was sent at the given time is one of this run. */
        boolean includes(long sentAt) {
            return length > 0 && sentAt - firstAt >= 0;
        }

        /** Returns the time since the last request; 0 if one is still waiting. */
        synchronized long idleFor(long now) {
            return length == 0 ? now - lastAt : 0;
        }

        /** Gives the node more time in its next run, in case it is merely slow. */
        void endAsStalled() {
            end();
            toleratedWait = Math.min(3 * Math.max(toleratedWait, MIN_WAIT), MAX_TOLERATED_WAIT);
        }

        /** Returns, once, the number of abandoned requests, which now count as failures. */
        int failAbandoned() {
            int failed = abandoned;
            abandoned = 0;
            hasFailed = true;
            return failed;
        }

        /** Returns when the last of the required requests was sent. */
        long decisiveAt(int required) {
            return required == 1 ? firstAt : lastAt;
        }

        synchronized boolean isOverdue(int required, long deadline) {
            return length >= required && deadline - decisiveAt(required) >= 0;
        }

        /** Slow requests on a busy node are soon followed by a response, so only their number gives them away. */
        boolean exceedsPeers() {
            return requests > RUN_MARGIN * longestPeerRun;
        }
    }

    private record Observed(int length, long at) {}

    /** Requests that were still waiting {@code at} the response to a later one. */
    private record Overtaken(int length, long firstSentAt, long at) {}

    private final Map<NodeId, Run> runs = new ConcurrentHashMap<>();

    /** The requests to all nodes since the last response of any. */
    private final Run clusterRun = new Run();

    /** The longest run that a response has ended since the last check, without the request of that response. */
    private final AtomicInteger recentPeerRun = new AtomicInteger();

    /** The error responses of all nodes since the last request that was served. */
    private final AtomicInteger errorsInRow = new AtomicInteger();

    private final AtomicLong nextCheck;
    private final AtomicReference<@Nullable NodeId> trial = new AtomicReference<>();
    private volatile Observed longestChanceRun;
    private volatile long lastStallAt;

    /** When a response last ended a silence of all nodes. */
    private volatile long resumedAt;

    /** The most recently sent request that was served. One of two concurrent updates may be lost. */
    private volatile long servedSentAt;

    private volatile long servedWait;
    private volatile @Nullable NodeId servedBy;

    /** The unhealthy node that was last tried, until another one serves a request. */
    private volatile @Nullable NodeId lastResort;

    public StallDetector(long now) {
        nextCheck = new AtomicLong(now);
        longestChanceRun = new Observed(0, now);
        lastStallAt = now - STALL_MEMORY;
        resumedAt = now - SPACING;
        servedSentAt = now;
    }

    /** @param key identifies the client of a request that is pinned to its node; otherwise 0 */
    public void recordSent(NodeId node, long key, long now) {
        int required = requiredRun(MIN_RUN, now);
        Run run = runs.get(node);
        (run != null ? run : runs.computeIfAbsent(node, _ -> new Run())).add(key, now, required);
        clusterRun.add(0, now, required);
    }

    /** Records that the request just given to {@link #recordSent} has been waiting for another node. */
    public void recordMoved(NodeId node) {
        Run run = runs.get(node);
        if (run != null) {
            synchronized (run) {
                run.moved++;
            }
        }
    }

    /** @param served false for a server error, which shows that its node responds, but not that others could */
    public void recordResponse(NodeId node, long sentAt, long now, boolean served) {
        Run run = runs.get(node);
        if (run != null) {
            synchronized (run) {
                if (run.overtaken != null && sentAt - run.overtaken.firstSentAt() <= 0) {
                    // After a pause, a node responds to all its requests at once, in any order.
                    run.overtaken = null;
                }
                if (run.length > 0 && run.hasFailed) {
                    run.failedUntil = OptionalLong.of(now);
                }
                if (run.length > 0) {
                    run.toleratedWait = Math.min(2 * (now - sentAt), MAX_TOLERATED_WAIT);
                    learnFrom(run, now - run.firstAt - overdueAfter(now - sentAt), now);
                }
                run.end();
            }
        }
        endSilence(served && now - sentAt < MIN_WAIT, now);
        if (!served) {
            errorsInRow.incrementAndGet();
        } else if (errorsInRow.get() > 0) {
            errorsInRow.set(0);
        }
        if (served && lastResort != null && !node.equals(lastResort)) {
            lastResort = null;
        }
        if (served && sentAt - servedSentAt >= 0) {
            servedWait = now - sentAt;
            servedBy = node;
            servedSentAt = sentAt;
        }
    }

    private void endSilence(boolean servedQuickly, long now) {
        synchronized (clusterRun) {
            if (clusterRun.length >= MIN_RUN) {
                resumedAt = now;
                if (servedQuickly
                        && clusterRun.length >= requiredRun(MIN_RUN, now)
                        && now - clusterRun.firstAt >= LONG_SILENCE) {
                    lastStallAt = now;
                }
            }
            clusterRun.end();
        }
    }

    /** @param excess for how long the first request of the run has been overdue, compared with the one that ends it */
    private void learnFrom(Run run, long excess, long now) {
        int unanswered = run.requests - run.moved - 1;
        if (unanswered > recentPeerRun.get()) {
            recentPeerRun.accumulateAndGet(unanswered, Math::max);
        }
        if (excess >= 0 && !run.hasFailed) {
            run.overtaken = new Overtaken((int) Math.min(run.length, 1 + excess / SPACING), run.firstAt, now);
        }
    }

    private void confirmChanceRun(Run run, long now) {
        Overtaken overtaken = run.overtaken;
        if (overtaken != null && now - overtaken.at() >= SPACING) {
            run.overtaken = null;
            if (overtaken.length() >= chanceRun(now)) {
                longestChanceRun = new Observed(overtaken.length(), now);
            }
        }
    }

    /** Records that other evidence blames the node for the lack of a response to a request. */
    public void recordAtFault(NodeId node, long sentAt) {
        Run run = runs.get(node);
        if (run != null) {
            synchronized (run) {
                run.hasFailed |= run.includes(sentAt);
            }
        }
    }

    /** Records that a request has failed without a response, which other rules evaluate. */
    public void recordEnded(NodeId node) {
        Run run = runs.get(node);
        if (run != null) {
            synchronized (run) {
                run.length = 0;
            }
        }
    }

    /**
     * Records that a client has stopped waiting. A later {@link #check} reports it if the node proves to be at fault.
     *
     * @return whether that is known already, so that no check will report it
     */
    public boolean recordAbandoned(NodeId node, long sentAt) {
        Run run = runs.get(node);
        if (run == null) {
            return false;
        }
        synchronized (run) {
            boolean isOfRun = run.includes(sentAt);
            if (isOfRun ? run.hasFailed : run.failedUntil.isPresent() && sentAt - run.failedUntil.getAsLong() < 0) {
                return true;
            }
            run.abandoned += isOfRun ? 1 : 0;
            return false;
        }
    }

    public boolean hasTrial() {
        return trial.get() != null;
    }

    /** Returns, once, a node that should get the next request because a quiet service would take long to test it. */
    public @Nullable NodeId takeTrial() {
        return trial.getAndSet(null);
    }

    /** Returns whether the nodes in use have, for a while, only failed requests or left them unanswered. */
    public boolean needsLastResort(Findings findings, long now) {
        synchronized (clusterRun) {
            return findings.allSilent()
                    ? now - clusterRun.firstAt >= LAST_RESORT_INTERVAL
                    : errorsInRow.get() >= MIN_RUN && now - servedSentAt >= LAST_RESORT_INTERVAL;
        }
    }

    /** Makes the node that was tried longest ago the next trial. Call it after a check, with nodes that have recovered. */
    public void tryLastResort(List<NodeId> recovered, long now) {
        NodeId next = null;
        long longestIdle = LAST_RESORT_INTERVAL;
        for (NodeId node : recovered) {
            Run run = runs.get(node);
            long idle = run == null ? Long.MAX_VALUE : run.idleFor(now);
            if (idle >= longestIdle) {
                next = node;
                longestIdle = idle;
            }
        }
        if (next != null) {
            lastResort = next;
            trial.set(next);
        }
    }

    /**
     * Returns the node that has served most recently, if it is the best one for another attempt of a request.
     *
     * @param hedged whether the request is still waiting for a node, whose peers may hang as well
     */
    public @Nullable NodeId findServingNode(long requestSentAt, boolean hedged) {
        NodeId node = servedBy;
        return (hedged && servedSentAt - requestSentAt > 0) || Objects.equals(node, lastResort) ? node : null;
    }

    /** Returns whether to call {@link #check} now. Of concurrent callers, only one gets true. */
    public boolean tryBeginCheck(long now) {
        long due = nextCheck.get();
        return now - due >= 0 && nextCheck.compareAndSet(due, now + CHECK_INTERVAL);
    }

    /**
     * Evaluates all runs.
     *
     * @param meanLatency the usual time to a response; 0 if it is unknown
     * @param serving tests whether a node is still in service
     * @param healthy tests whether a node passes its health checks
     */
    public Findings check(
            long now, long meanLatency, Predicate<NodeId> serving, Predicate<NodeId> healthy, EjectedNodes ejected) {
        runs.keySet().removeIf(serving.negate());
        long witness = servedSentAt;
        long wait = Math.max(overdueAfter(servedWait), 2 * meanLatency);
        int full = requiredRun(MIN_RUN, now);
        int reduced = requiredRun(1, now);
        boolean quiet = clusterRun.isOverdue(full, now - wait);
        // Where most nodes hang, the one that works may just not have had its turn.
        NodeId lastServing = quiet ? findUnsuspectedWitness(now - wait, healthy, ejected) : null;
        boolean allSilent = quiet && lastServing == null;
        // If all nodes have waited for the same thing, such as a lock, the others are about to respond too.
        boolean resuming = now - resumedAt < SPACING;
        int peerRun = recentPeerRun.getAndSet(0);
        List<NodeId> stalled = new ArrayList<>();
        NodeId suspect = null;
        long suspectSince = now;
        Map<NodeId, Integer> failed = new HashMap<>();
        long waited = 0;
        for (Map.Entry<NodeId, Run> entry : runs.entrySet()) {
            NodeId node = entry.getKey();
            Run run = entry.getValue();
            // A node that returns from an ejection needs no peer to show that it has not recovered.
            boolean halfOpen = ejected.isHalfOpen(node) && !allSilent;
            // Such a node gets few requests at a time, or no more at all.
            boolean restricted = halfOpen || ejected.contains(node);
            int required = restricted ? 1 : now - lastStallAt < STALL_MEMORY ? reduced : full;
            synchronized (run) {
                confirmChanceRun(run, now);
                run.longestPeerRun = Math.max(run.longestPeerRun, peerRun);
                long ownDeadline = now - Math.max(wait, run.toleratedWait);
                boolean hasEnough =
                        halfOpen ? run.requests >= Math.min(reduced, MIN_RUN) : restricted || run.exceedsPeers();
                boolean overdue = hasEnough && !resuming && run.isOverdue(required, ownDeadline);
                if (run.abandoned > 0 && (overdue || quiet)) {
                    waited = Math.max(waited, now - run.firstAt);
                    failed.put(node, run.failAbandoned());
                }
                if (overdue && (halfOpen || witness - run.decisiveAt(required) > 0)) {
                    run.endAsStalled();
                    stalled.add(node);
                } else if (run.isOverdue(1, ownDeadline)
                        && witness - run.firstAt > 0
                        && run.firstAt - suspectSince < 0
                        && !ejected.isExcluded(node)) {
                    suspect = selectTrial(node, run, hasEnough && run.length >= required, now);
                    suspectSince = run.firstAt;
                }
            }
        }
        trial.set(lastServing != null ? lastServing : suspect);
        if (!stalled.isEmpty()) {
            lastStallAt = now;
        }
        return stalled.isEmpty() && !allSilent && failed.isEmpty()
                ? Findings.NONE
                : new Findings(stalled, allSilent, failed, waited);
    }

    /** Returns the node that served last, unless it is out of use or has owed a response since the deadline. */
    private @Nullable NodeId findUnsuspectedWitness(long deadline, Predicate<NodeId> healthy, EjectedNodes ejected) {
        NodeId node = servedBy;
        Run run = node == null || !healthy.test(node) || ejected.isExcluded(node) ? null : runs.get(node);
        return run == null || run.isOverdue(1, deadline) ? null : node;
    }

    /** Returns the node whose next response, or lack of one, would tell most about the suspect. */
    private @Nullable NodeId selectTrial(NodeId suspect, Run run, boolean isLongEnough, long now) {
        if (!isLongEnough) {
            return now - run.lastAt >= SPACING ? suspect : null;
        }
        return servedSentAt - run.lastAt > 0 ? null : servedBy;
    }

    private static long overdueAfter(long servedWait) {
        return Math.max(MIN_WAIT, SLOWDOWN * servedWait);
    }

    private int requiredRun(int minimum, long now) {
        return minimum + RUN_MARGIN * chanceRun(now);
    }

    private int chanceRun(long now) {
        Observed longest = longestChanceRun;
        return now - longest.at() < RUN_MEMORY ? longest.length() : 0;
    }
}
