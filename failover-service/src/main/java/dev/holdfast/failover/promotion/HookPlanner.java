package dev.holdfast.failover.promotion;

import dev.holdfast.failover.promotion.model.FailoverEvent;
import dev.holdfast.model.hook.FailoverHook;
import dev.holdfast.model.hook.FailoverHook.When;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.journal.EventType;
import dev.holdfast.model.replication.ActiveFailover;
import dev.holdfast.model.replication.ClusterPrimary;
import dev.holdfast.model.replication.FailoverIds;
import dev.holdfast.model.replication.FailoverPhase;
import dev.holdfast.model.replication.HookRun;
import dev.holdfast.model.replication.HookRun.Outcome;
import dev.holdfast.model.replication.HookRuns;
import dev.holdfast.model.replication.PrimaryRecord;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Determines which hooks a decision makes due. They are stored in the same transaction as the decision, so any replica
 * that takes over the cluster calls them.
 */
public final class HookPlanner {

    private static final Set<EventType> RECORD_REPLACED =
            Set.of(EventType.CLUSTER_RESTORED, EventType.CLUSTER_BOOTSTRAPPED);

    private HookPlanner() {}

    /** Returns the hooks that are due once {@code decision}, which was made on {@code stored}, is stored. */
    public static HookRuns planRunsAfter(
            ClusterPrimary stored, List<FailoverHook> declared, FailoverDecision decision) {
        HookRuns runs = stored.hooks();
        if (decision.events().stream().map(FailoverEvent::type).anyMatch(RECORD_REPLACED::contains)) {
            // The failover of the former record has no outcome.
            return runs.withoutActiveFailover();
        }
        Optional<ActiveFailover> activeFailover =
                decision.record().activeFailover().or(() -> decision.before().activeFailover());
        if (activeFailover.isEmpty()) {
            return runs;
        }
        PrimaryRecord record = decision.record();
        for (FailoverEvent event : decision.events()) {
            runs = switch (event.type()) {
                case FAILOVER_STARTED ->
                    // A retry with another candidate is part of the same failover.
                    runs.failover().isPresent()
                            ? runs
                            : withBeforeHooks(
                                    FailoverIds.of(
                                            stored.cluster(),
                                            record.fencingToken().epoch()),
                                    runs,
                                    declared,
                                    activeFailover.get(),
                                    record);
                case FAILOVER_RECOVERING ->
                    withAfterHooks(Outcome.COMPLETED, runs, declared, activeFailover.get(), record);
                case FAILOVER_CANCELLED ->
                    withAfterHooks(Outcome.CANCELLED, runs, declared, activeFailover.get(), record);
                case FAILOVER_ABORTED -> withAfterHooks(Outcome.ABORTED, runs, declared, activeFailover.get(), record);
                default -> runs;
            };
        }
        return runs;
    }

    /** Returns whether commands must wait for the BEFORE hooks of a switchover. A failover never waits for hooks. */
    public static boolean shouldDeferCommands(PrimaryRecord record, HookRuns hooks) {
        return record.phase() == FailoverPhase.FENCING
                && record.activeFailover()
                        .filter(activeFailover -> activeFailover.kind() == ActiveFailover.Kind.SWITCHOVER)
                        .isPresent()
                && hooks.blocksFailover();
    }

    private static HookRuns withBeforeHooks(
            String failover,
            HookRuns before,
            List<FailoverHook> declared,
            ActiveFailover activeFailover,
            PrimaryRecord record) {
        HookRuns running = before.withActiveFailover(failover);
        return running.with(createRuns(
                running, When.BEFORE, Outcome.STARTED, activeFailover.target(), declared, activeFailover, record));
    }

    private static HookRuns withAfterHooks(
            Outcome outcome,
            HookRuns before,
            List<FailoverHook> declared,
            ActiveFailover activeFailover,
            PrimaryRecord record) {
        if (before.failover().isEmpty()) {
            return before;
        }
        Optional<NodeId> primary = Optional.of(record.primaryState().primary());
        return before.with(createRuns(before, When.AFTER, outcome, primary, declared, activeFailover, record))
                .withoutActiveFailover();
    }

    private static List<HookRun> createRuns(
            HookRuns running,
            When when,
            Outcome outcome,
            Optional<NodeId> to,
            List<FailoverHook> declared,
            ActiveFailover activeFailover,
            PrimaryRecord record) {
        return declared.stream()
                .filter(hook -> hook.when() == when)
                .map(hook -> new HookRun(
                        running.failover().orElseThrow(),
                        hook.name(),
                        when,
                        outcome,
                        activeFailover.kind(),
                        record.fencingToken().epoch(),
                        record.phase(),
                        Optional.of(activeFailover.formerPrimary()),
                        to,
                        activeFailover.cause(),
                        Optional.empty()))
                .toList();
    }
}
