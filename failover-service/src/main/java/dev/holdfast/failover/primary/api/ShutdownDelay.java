package dev.holdfast.failover.primary.api;

import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.Revision;
import dev.holdfast.model.replication.ClusterPrimary;
import dev.holdfast.model.replication.FailoverPhase;
import dev.holdfast.platform.store.ClusterStateStore;
import dev.holdfast.platform.store.StateView;
import dev.holdfast.platform.store.StoreException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.ApplicationListener;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.stereotype.Component;

/**
 * Delays the shutdown of this replica until running switchovers and failovers have restored writes. A machine that shuts
 * down stops a primary and this service together, and there may be no other replica to continue the switchover.
 */
@Component
public final class ShutdownDelay implements ApplicationListener<ContextClosedEvent> {

    private static final Logger log = LoggerFactory.getLogger(ShutdownDelay.class);

    /** Leaves time for the rest of the shutdown within the 45 s that the chart grants. */
    private static final Duration LIMIT = Duration.ofSeconds(20);

    private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);

    private static final Set<FailoverPhase> WITHOUT_WRITES =
            Set.of(FailoverPhase.FENCING, FailoverPhase.PROMOTING, FailoverPhase.REPOINTING, FailoverPhase.VERIFYING);

    private final ClusterStateStore store;
    private final FailoverCommands commands;
    private final LongSupplier nanoClock;

    public ShutdownDelay(ClusterStateStore store, FailoverCommands commands, LongSupplier nanoClock) {
        this.nanoClock = nanoClock;
        this.store = store;
        this.commands = commands;
    }

    @Override
    public void onApplicationEvent(ContextClosedEvent event) {
        try {
            await(LIMIT);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /**
     * Rejects further switchovers, and waits for the running ones. Returns early if the store is unavailable, because
     * they cannot continue without it.
     *
     * @throws InterruptedException if the thread is interrupted while waiting
     */
    public void await(Duration limit) throws InterruptedException {
        commands.rejectSwitchovers();
        long deadline = nanoClock.getAsLong() + limit.toNanos();
        try {
            // Unlike a read, this waits for the transaction of a switchover that was accepted just before.
            Observation seen = store.dryRun(Observation::of);
            if (!seen.withoutWrites().isEmpty()) {
                log.info("Waiting up to {} s for new primaries of {}", limit.toSeconds(), seen.withoutWrites());
            }
            while (!seen.withoutWrites().isEmpty() && nanoClock.getAsLong() - deadline < 0) {
                store.awaitChangeAfter(seen.revision(), POLL_INTERVAL);
                seen = store.read(Observation::of);
            }
        } catch (StoreException e) {
            log.warn("Cannot wait for running switchovers before shutdown: {}", e.getMessage());
        }
    }

    private record Observation(Revision revision, List<ClusterId> withoutWrites) {

        static Observation of(StateView view) {
            return new Observation(
                    view.revision(),
                    view.primaries().stream()
                            .filter(primary ->
                                    WITHOUT_WRITES.contains(primary.record().phase()))
                            .map(ClusterPrimary::cluster)
                            .toList());
        }
    }
}
