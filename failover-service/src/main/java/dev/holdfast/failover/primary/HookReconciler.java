package dev.holdfast.failover.primary;

import dev.holdfast.failover.hook.HookDispatcher;
import dev.holdfast.failover.hook.HookResult;
import dev.holdfast.failover.promotion.HookPlanner;
import dev.holdfast.failover.report.FailoverMetrics;
import dev.holdfast.model.hook.FailoverHook;
import dev.holdfast.model.policy.FailoverPolicy;
import dev.holdfast.model.replication.ActiveFailover;
import dev.holdfast.model.replication.ClusterPrimary;
import dev.holdfast.model.replication.HookRun;
import dev.holdfast.platform.reconciler.ReconcileContext;

/** Calls the hooks of one cluster that the store marks as due, and stores their results. Not thread-safe. */
record HookReconciler(HookDispatcher dueHooks, FailoverMetrics metrics) implements AutoCloseable {

    /** Starts due hooks and stores finished ones. Store exceptions propagate, and the next call retries. */
    void reconcile(ClusterPrimary stored, FailoverPolicy policy, ReconcileContext context) {
        for (HookResult result : dueHooks.dispatch(stored.hooks().runs(), policy)) {
            boolean recorded = context.changeStore(change -> change.primary(stored.cluster())
                    .filter(current -> isDue(current, result.run()))
                    .map(current -> PrimaryJournal.recordHookResult(
                            change, current, result, shouldAbortSwitchover(current, policy, result)))
                    .isPresent());
            if (recorded) {
                metrics.recordHookCall(stored.cluster(), result.run(), result.succeeded());
            }
        }
    }

    private static boolean isDue(ClusterPrimary current, HookRun run) {
        return current.hooks().runs().stream()
                .anyMatch(known ->
                        known.key().equals(run.key()) && known.rejectionReason().isEmpty());
    }

    private static boolean shouldAbortSwitchover(ClusterPrimary current, FailoverPolicy policy, HookResult result) {
        HookRun run = result.run();
        return !result.succeeded()
                && run.kind() == ActiveFailover.Kind.SWITCHOVER
                && run.when() == FailoverHook.When.BEFORE
                && current.hooks().failover().filter(run.failover()::equals).isPresent()
                && HookPlanner.shouldDeferCommands(current.record(), current.hooks())
                && policy.hook(run.hook())
                        .filter(hook -> hook.onFailure() == FailoverHook.OnFailure.ABORT)
                        .isPresent();
    }

    @Override
    public void close() {
        dueHooks.close();
    }
}
