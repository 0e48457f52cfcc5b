package dev.holdfast.agent.probe;

import dev.holdfast.agent.command.CommandExecutor;
import dev.holdfast.agent.postgres.PostgresException;
import dev.holdfast.agent.postgres.engine.PostgresEngine;
import dev.holdfast.model.network.Endpoint;
import java.time.Duration;
import java.util.Optional;
import java.util.function.LongSupplier;
import org.springframework.stereotype.Component;

/** Caches whether the upstream counts this standby as synchronous. Queries the upstream at most once per second. */
@Component
final class SyncStateCache {

    private static final Duration TTL = Duration.ofSeconds(1);

    private final PostgresEngine engine;
    private final CommandExecutor executor;
    private final LongSupplier nanoClock;
    private Optional<Entry> cached = Optional.empty();

    SyncStateCache(PostgresEngine engine, CommandExecutor executor, LongSupplier nanoClock) {
        this.engine = engine;
        this.executor = executor;
        this.nanoClock = nanoClock;
    }

    private record Entry(long at, Optional<Boolean> synchronous) {}

    /** Returns empty if there is no upstream, or it reports no state for this standby. */
    synchronized Optional<Boolean> get() {
        long now = nanoClock.getAsLong();
        if (cached.filter(last -> now - last.at() < TTL.toNanos()).isEmpty()) {
            cached = Optional.of(new Entry(now, queryUpstream()));
        }
        return cached.flatMap(Entry::synchronous);
    }

    private Optional<Boolean> queryUpstream() {
        Optional<Endpoint> upstream = executor.record().upstreamAddress();
        try {
            return upstream.isEmpty()
                    ? Optional.empty()
                    : engine.queries()
                            .synchronousStateAt(upstream.get())
                            .map(state -> state.equals("sync") || state.equals("quorum"));
        } catch (PostgresException e) {
            return Optional.empty();
        }
    }
}
