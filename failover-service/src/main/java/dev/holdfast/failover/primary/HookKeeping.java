package dev.holdfast.failover.primary;

import dev.holdfast.failover.hook.DueHooks;
import dev.holdfast.failover.hook.HookEnd;
import dev.holdfast.failover.promotion.HookPlan;
import dev.holdfast.failover.report.FailoverMetrics;
import dev.holdfast.model.replication.ClusterPrimary;
import dev.holdfast.model.replication.FailoverHook;
import dev.holdfast.model.replication.FailoverPolicy;
import dev.holdfast.model.replication.Handover;
import dev.holdfast.model.replication.HookRun;
import dev.holdfast.platform.store.ClusterStateStore;
import dev.holdfast.platform.store.Lease;

/** Has the hooks of one cluster called that are stored as due, and stores how that went. Used by one thread. */
final class HookKeeping implements AutoCloseable {

    private final ClusterStateStore store;
    private final DueHooks due;
    private final FailoverMetrics metrics;

    HookKeeping(ClusterStateStore store, DueHooks due, FailoverMetrics metrics) {
        this.store = store;
        this.due = due;
        this.metrics = metrics;
    }

    /** Throws as the store does. What could not be stored is, the next time. */
    void tick(ClusterPrimary stored, FailoverPolicy policy, Lease lease) {
        for (HookEnd end : due.look(stored.hooks().runs(), policy)) {
            boolean isFirst = store.change(change -> change.primary(stored.cluster())
                    .filter(current -> isDue(current, end.run()))
                    .map(current -> {
                        change.requireLease(lease);
                        return PrimaryJournal.hookEnded(change, current, end, refuses(current, policy, end));
                    })
                    .isPresent());
            if (isFirst) {
                metrics.hookEnded(stored.cluster(), end.run(), end.succeeded());
            }
        }
    }

    private static boolean isDue(ClusterPrimary current, HookRun run) {
        return current.hooks().runs().stream()
                .anyMatch(known ->
                        known.key().equals(run.key()) && known.refused().isEmpty());
    }

    private static boolean refuses(ClusterPrimary current, FailoverPolicy policy, HookEnd end) {
        HookRun run = end.run();
        return !end.succeeded()
                && run.kind() == Handover.Kind.SWITCHOVER
                && run.when() == FailoverHook.When.BEFORE
                && current.hooks().failover().filter(run.failover()::equals).isPresent()
                && HookPlan.holdsOrdersBack(current.record(), current.hooks())
                && policy.hook(run.hook())
                        .filter(hook -> hook.onFailure() == FailoverHook.OnFailure.REFUSE)
                        .isPresent();
    }

    @Override
    public void close() {
        due.close();
    }
}
