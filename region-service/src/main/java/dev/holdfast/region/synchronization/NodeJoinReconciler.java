package dev.holdfast.region.synchronization;

import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.state.ClusterState;
import dev.holdfast.platform.reconciler.Controller;
import dev.holdfast.platform.reconciler.ControllerOptions;
import dev.holdfast.platform.reconciler.ReconcileContext;
import dev.holdfast.platform.reconciler.Reconciler;
import dev.holdfast.platform.store.ClusterStateReplica;
import dev.holdfast.region.synchronization.SynchronizationDecider.Attempt;
import dev.holdfast.region.synchronization.SynchronizationDecider.Decision;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Component;

/**
 * Applies the decisions of {@link SynchronizationDecider} to each cluster that has joining nodes, on one replica at a
 * time. Its in-memory state is disposable: after a lease change, the new holder calls every hook again.
 */
@Component
final class NodeJoinReconciler implements Reconciler<ClusterId> {

    /** Many nodes can join at once, and each hook call uses a connection. */
    static final int MAX_CONCURRENT_HOOK_CALLS = 64;

    /** Nodes per transaction. A full batch takes tens of milliseconds. */
    static final int MARK_BATCH_SIZE = 50;

    private static final Logger log = LoggerFactory.getLogger(NodeJoinReconciler.class);

    private static final ControllerOptions OPTIONS = new ControllerOptions(
            "synchronization", 1, Duration.ofSeconds(5), SynchronizationDecider.MAX_REQUEUE_DELAY);

    /** Gives the state replica time to reflect the outcome of a mark. */
    private static final Duration MARK_RETRY_DELAY = Duration.ofMillis(500);

    private final Supplier<ClusterState> state;
    private final SynchronizationHookClient hooks;
    private final Executor calls;
    private final LongSupplier nanoClock;
    private volatile Runnable waker = () -> {};
    private final Map<ClusterId, Progress> progress = new ConcurrentHashMap<>();
    private final Semaphore permits = new Semaphore(MAX_CONCURRENT_HOOK_CALLS);

    /** The progress of the joining nodes of one cluster. Hook calls update it from their own threads. */
    private static final class Progress {
        private final Map<JoiningNode, Attempt> attempts = new ConcurrentHashMap<>();
        private final Map<JoiningNode, String> pendingReasons = new ConcurrentHashMap<>();

        /** The hook responses of nodes that are synchronized but not marked yet. */
        private final Map<JoiningNode, String> confirmed = new ConcurrentHashMap<>();

        void retainOnly(Set<JoiningNode> nodes) {
            attempts.keySet().retainAll(nodes);
            pendingReasons.keySet().retainAll(nodes);
            confirmed.keySet().retainAll(nodes);
        }
    }

    NodeJoinReconciler(
            LongSupplier nanoClock, Supplier<ClusterState> state, SynchronizationHookClient hooks, Executor calls) {
        this.state = state;
        this.hooks = hooks;
        this.calls = calls;
        this.nanoClock = nanoClock;
    }

    @Override
    public ControllerOptions options() {
        return OPTIONS;
    }

    @Override
    public void watch(Controller<ClusterId> controller, ClusterStateReplica replica) {
        waker = controller::wakeAll;
        controller.refreshKeysOnChange(replica);
        replica.onChange(_ -> controller.wakeAll());
    }

    @Override
    public Set<ClusterId> keys() {
        return state.get().clusters().values().stream()
                .filter(cluster -> !SynchronizationDecider.joiningNodes(cluster).isEmpty())
                .map(cluster -> cluster.cluster().id())
                .collect(Collectors.toSet());
    }

    @Override
    public Duration reconcile(ClusterId cluster, ReconcileContext context) {
        List<JoiningNode> joining = Optional.ofNullable(state.get().clusters().get(cluster))
                .map(SynchronizationDecider::joiningNodes)
                .orElse(List.of());
        Progress current = progress.computeIfAbsent(cluster, _ -> new Progress());
        current.retainOnly(Set.copyOf(joining));
        current.confirmed.forEach((node, response) -> {
            // Removed first, so that the hook is called again if the transaction fails.
            current.confirmed.remove(node);
            markSynchronized(List.of(node), response, current, context);
        });
        Decision decision = SynchronizationDecider.decide(new SynchronizationDecider.Snapshot(
                joining, current.attempts, nanoClock.getAsLong(), permits.availablePermits()));
        decision.toMark().stream()
                .gather(Gatherers.windowFixed(MARK_BATCH_SIZE))
                .forEach(batch -> markSynchronized(batch, "it passes its health checks", current, context));
        decision.toCall().forEach(node -> callHook(node, current));
        return decision.requeueAfter();
    }

    @Override
    public void release(ClusterId cluster) {
        progress.remove(cluster);
    }

    private void callHook(JoiningNode node, Progress current) {
        if (!permits.tryAcquire()) {
            return;
        }
        current.attempts.put(node, new Attempt.InFlight());
        JoiningNode.HookRequest request = node.hookRequest().orElseThrow();
        calls.execute(() -> {
            try {
                SynchronizationHookClient.Result result = hooks.call(request);
                if (result.isSynchronized()) {
                    current.confirmed.put(node, result.detail());
                } else if (!result.detail().equals(current.pendingReasons.put(node, result.detail()))) {
                    log.info(
                            "node {} of cluster {} is not synchronized yet: {}",
                            node.id(),
                            node.cluster(),
                            result.detail());
                }
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            } finally {
                permits.release();
                current.attempts.put(node, retryAfter(request.interval()));
                // Any cluster can be waiting for the permit.
                waker.run();
            }
        });
    }

    private void markSynchronized(List<JoiningNode> nodes, String detail, Progress current, ReconcileContext context) {
        List<JoiningNode> marked =
                context.changeStore(change -> SynchronizationRecorder.markSynchronized(change, nodes, detail));
        marked.forEach(
                node -> log.info("node {} of cluster {} is synchronized: {}", node.id(), node.cluster(), detail));
        nodes.forEach(node -> current.attempts.put(node, retryAfter(MARK_RETRY_DELAY)));
    }

    private Attempt retryAfter(Duration delay) {
        return new Attempt.NotBefore(nanoClock.getAsLong() + delay.toNanos());
    }
}
