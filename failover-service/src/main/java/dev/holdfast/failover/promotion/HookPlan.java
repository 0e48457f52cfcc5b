package dev.holdfast.failover.promotion;

import dev.holdfast.model.replication.ClusterPrimary;
import dev.holdfast.model.replication.FailoverHook;
import dev.holdfast.model.replication.FailoverHook.When;
import dev.holdfast.model.replication.FailoverIds;
import dev.holdfast.model.replication.FailoverPhase;
import dev.holdfast.model.replication.Handover;
import dev.holdfast.model.replication.HookRun;
import dev.holdfast.model.replication.HookRun.Outcome;
import dev.holdfast.model.replication.HookRuns;
import dev.holdfast.model.replication.PrimaryRecord;
import dev.holdfast.model.topology.NodeId;
import java.util.List;
import java.util.Optional;

/**
 * Decides which hooks a decision makes due. They are stored in one change with the decision, so that whoever goes on with the
 * cluster calls them.
 */
public final class HookPlan {

    private HookPlan() {}

    /** The hooks that are due once {@code decision}, made on {@code stored}, is stored. */
    public static HookRuns after(ClusterPrimary stored, List<FailoverHook> declared, FailoverDecision decision) {
        HookRuns runs = stored.hooks();
        Optional<Handover> handover =
                decision.record().handover().or(() -> decision.before().handover());
        if (handover.isEmpty()) {
            return runs;
        }
        PrimaryRecord record = decision.record();
        for (FailoverEvent event : decision.events()) {
            runs = switch (event.type()) {
                case FAILOVER_STARTED ->
                    // Another candidate for the same failover is not another failover.
                    runs.failover().isPresent()
                            ? runs
                            : begun(
                                    FailoverIds.of(
                                            stored.cluster(), record.number().epoch()),
                                    runs,
                                    declared,
                                    handover.get(),
                                    record);
                case FAILOVER_RECOVERING -> ended(Outcome.COMPLETED, runs, declared, handover.get(), record);
                case FAILOVER_CANCELLED -> ended(Outcome.CANCELLED, runs, declared, handover.get(), record);
                case FAILOVER_GIVEN_UP -> ended(Outcome.GIVEN_UP, runs, declared, handover.get(), record);
                default -> runs;
            };
        }
        return runs;
    }

    /** Whether no order may be given yet, for a switchover waits for the hooks before it. A failover waits for none. */
    public static boolean holdsOrdersBack(PrimaryRecord record, HookRuns hooks) {
        return record.phase() == FailoverPhase.FENCING
                && record.handover()
                        .filter(handover -> handover.kind() == Handover.Kind.SWITCHOVER)
                        .isPresent()
                && hooks.holdBack();
    }

    private static HookRuns begun(
            String failover, HookRuns before, List<FailoverHook> declared, Handover handover, PrimaryRecord record) {
        HookRuns running = before.running(failover);
        return running.with(runs(running, When.BEFORE, Outcome.BEGUN, handover.target(), declared, handover, record));
    }

    private static HookRuns ended(
            Outcome outcome, HookRuns before, List<FailoverHook> declared, Handover handover, PrimaryRecord record) {
        if (before.failover().isEmpty()) {
            return before;
        }
        Optional<NodeId> primary = Optional.of(record.reign().primary());
        return before.with(runs(before, When.AFTER, outcome, primary, declared, handover, record))
                .ended();
    }

    private static List<HookRun> runs(
            HookRuns running,
            When when,
            Outcome outcome,
            Optional<NodeId> to,
            List<FailoverHook> declared,
            Handover handover,
            PrimaryRecord record) {
        return declared.stream()
                .filter(hook -> hook.when() == when)
                .map(hook -> new HookRun(
                        running.failover().orElseThrow(),
                        hook.name(),
                        when,
                        outcome,
                        handover.kind(),
                        record.number().epoch(),
                        record.phase(),
                        Optional.of(handover.former()),
                        to,
                        handover.cause(),
                        Optional.empty()))
                .toList();
    }
}
