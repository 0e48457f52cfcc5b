package dev.holdfast.model.replication;

import dev.holdfast.model.hook.FailoverHook;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The hooks of a cluster that are due and not known to have been called.
 *
 * @param failover the failover in progress, as in {@link HookRun#failover()}, if its hooks must be tracked
 * @param runs oldest first
 */
public record HookRuns(Optional<String> failover, List<HookRun> runs) {

    public static final HookRuns NONE = new HookRuns(Optional.empty(), List.of());

    public HookRuns {
        runs = List.copyOf(runs);
    }

    /** Returns whether a BEFORE hook of the active failover is pending or has rejected it. */
    public boolean blocksFailover() {
        return runs.stream().anyMatch(this::isBeforeHookOfActiveFailover);
    }

    /** Returns the reason why a BEFORE hook rejected the active failover, if one did. */
    public Optional<String> rejected() {
        return runs.stream()
                .filter(this::isBeforeHookOfActiveFailover)
                .flatMap(run -> run.rejectionReason().stream())
                .findFirst();
    }

    private boolean isBeforeHookOfActiveFailover(HookRun run) {
        return run.when() == FailoverHook.When.BEFORE
                && failover.filter(run.failover()::equals).isPresent();
    }

    public HookRuns with(List<HookRun> due) {
        List<HookRun> all = new ArrayList<>(runs);
        all.addAll(due);
        return new HookRuns(failover, all);
    }

    public HookRuns without(HookRun called) {
        return new HookRuns(
                failover,
                runs.stream().filter(run -> !run.key().equals(called.key())).toList());
    }

    /** Returns a copy in which the call has finished and rejected the failover. */
    public HookRuns rejected(HookRun called, String reason) {
        return new HookRuns(
                failover,
                runs.stream()
                        .map(run -> run.key().equals(called.key()) ? run.withRejection(reason) : run)
                        .toList());
    }

    public HookRuns withActiveFailover(String failoverId) {
        return new HookRuns(Optional.of(failoverId), runs);
    }

    /** Returns a copy without an active failover. Rejections have taken effect and are removed. */
    public HookRuns withoutActiveFailover() {
        return new HookRuns(
                Optional.empty(),
                runs.stream().filter(run -> run.rejectionReason().isEmpty()).toList());
    }
}
