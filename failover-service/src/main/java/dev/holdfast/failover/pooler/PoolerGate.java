package dev.holdfast.failover.pooler;

import dev.holdfast.failover.promotion.model.NodeCommand;
import dev.holdfast.model.replication.ClusterPrimary;
import dev.holdfast.model.replication.FencingToken;
import dev.holdfast.model.replication.PrimaryRecord;
import dev.holdfast.model.state.ClusterState;
import dev.holdfast.model.topology.ClusterSettings;
import dev.holdfast.platform.reconciler.ReconcileContext;
import dev.holdfast.platform.reconciler.ReconcilerRuntime;
import dev.holdfast.platform.store.StateChange;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Withholds the fence of one cluster's switchover while its poolers are being paused. Not thread-safe. */
public final class PoolerGate {

    private final ReconcilerRuntime runtime;
    private final Supplier<ClusterState> cache;
    private @Nullable PauseAttempt attempt;

    public PoolerGate(ReconcilerRuntime runtime, Supplier<ClusterState> cache) {
        this.runtime = runtime;
        this.cache = cache;
    }

    /**
     * Returns the commands that may be sent now. A fence starts the pause in the background, and passes once the
     * result is stored. Store exceptions propagate, and the next call retries.
     *
     * @param stored the state that was just read or committed, from which {@code commands} follow
     */
    public List<NodeCommand> filter(
            List<NodeCommand> commands, ClusterPrimary stored, ClusterSettings settings, ReconcileContext context) {
        if (attempt != null) {
            attempt.wake();
        }
        if (!stored.record().awaitsPoolers() || commands.stream().noneMatch(NodeCommand.Fence.class::isInstance)) {
            return commands;
        }
        if (attempt == null || !attempt.serves(stored.record())) {
            attempt = new PauseAttempt(runtime, cache, stored, settings, context);
            Thread.ofVirtual().name("pooler-pause-" + stored.cluster()).start(attempt);
        }
        PauseAttempt current = attempt;
        current.result().ifPresent(result -> {
            context.changeStore(change -> change.primary(stored.cluster())
                    .filter(newest -> current.serves(newest.record()))
                    .map(newest -> storeResult(change, newest, result)));
            context.waker().run();
        });
        return commands.stream()
                .filter(command -> !(command instanceof NodeCommand.Fence))
                .toList();
    }

    private static ClusterPrimary storeResult(StateChange change, ClusterPrimary stored, PauseAttempt.Result result) {
        String message = result.paused().isEmpty()
                ? "No PAUSE was completed"
                : "Paused PgBouncer " + PoolerTarget.describe(result.paused());
        if (!result.skipped().isEmpty()) {
            message += ". Already paused, and not resumed by Holdfast: " + PoolerTarget.describe(result.skipped());
        }
        if (result.problems().isEmpty()) {
            PoolerEvent.POOLERS_PAUSED.record(change, stored.cluster(), message);
        } else {
            PoolerEvent.POOLER_PAUSE_FAILED.record(
                    change,
                    stored.cluster(),
                    message + ". The switchover continues, and clients may get errors: "
                            + String.join("; ", result.problems()));
        }
        PrimaryRecord record = stored.record();
        FencingToken next = new FencingToken(
                record.fencingToken().epoch(), record.fencingToken().step() + 1);
        return change.put(stored.with(record.withFencingToken(next)
                .with(record.activeFailover().map(failover -> failover.withAwaitingPoolers(false)))));
    }
}
