package dev.holdfast.failover.pooler;

import dev.holdfast.failover.promotion.model.FailoverSnapshot.PoolerPauseResult;
import dev.holdfast.model.replication.ClusterPrimary;
import dev.holdfast.model.state.ClusterState;
import dev.holdfast.model.topology.ClusterSpec;
import dev.holdfast.platform.reconciler.ReconcileContext;
import dev.holdfast.platform.reconciler.ReconcilerRuntime;
import dev.holdfast.platform.secret.SecretFiles;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Pauses the poolers of one cluster in the background, and keeps the result for the decider. Not thread-safe. */
public final class PoolerPauser {

    private final ReconcilerRuntime runtime;
    private final Supplier<ClusterState> cache;
    private final SecretFiles secrets;
    private @Nullable PauseAttempt attempt;

    public PoolerPauser(ReconcilerRuntime runtime, Supplier<ClusterState> cache, SecretFiles secrets) {
        this.runtime = runtime;
        this.cache = cache;
        this.secrets = secrets;
    }

    /**
     * Starts to pause the poolers, unless that was already done for this switchover.
     *
     * @param stored the state that was just read or committed
     */
    public void pause(ClusterPrimary stored, ClusterSpec settings, ReconcileContext context) {
        if (attempt == null || !attempt.serves(stored.record())) {
            attempt = new PauseAttempt(runtime, cache, stored, settings, context, secrets);
            Thread.ofVirtual().name("pooler-pause-" + stored.cluster()).start(attempt);
        }
    }

    /** Returns the result of the latest attempt; empty while it is running. */
    public Optional<PoolerPauseResult> result() {
        return Optional.ofNullable(attempt).flatMap(PauseAttempt::result);
    }

    /** Lets the latest attempt resume the poolers without delay, because the record may have changed. */
    public void wake() {
        if (attempt != null) {
            attempt.wake();
        }
    }
}
