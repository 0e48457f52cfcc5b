package dev.holdfast.agent.clock;

import dev.holdfast.agent.postgres.PostgresException;
import dev.holdfast.agent.postgres.process.LocalServer;
import dev.holdfast.api.agent.ClockApi.MonotonicTime;
import dev.holdfast.api.agent.ClockApi.StoreTime;
import dev.holdfast.model.postgres.ClockSkew;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Component;

/**
 * Estimates the store's time from the last one that failover-service has sent. It advances with the monotonic clock, so
 * a jump of the host's clock does not affect it. Thread-safe.
 */
@Component
public final class StoreClock {

    private static final Logger log = LoggerFactory.getLogger(StoreClock.class);

    private final LocalServer local;
    private final InstantSource hostClock;
    private final LongSupplier nanoClock;
    private volatile Optional<StoreTime> reference = Optional.empty();

    StoreClock(LocalServer local, InstantSource hostClock, LongSupplier nanoClock) {
        this.local = local;
        this.hostClock = hostClock;
        this.nanoClock = nanoClock;
    }

    MonotonicTime read() {
        return new MonotonicTime(Duration.ofNanos(nanoClock.getAsLong()));
    }

    void set(StoreTime time) {
        reference = Optional.of(time);
    }

    /** Returns the host's time, corrected by as much as it is known to differ from the store's. */
    public Instant now() {
        Instant host = hostClock.instant();
        return reference
                .map(known -> {
                    Duration elapsed = since(known);
                    Instant earliest = known.earliest().plus(elapsed);
                    Instant latest = known.latest().plus(elapsed);
                    return host.isBefore(earliest) ? earliest : host.isAfter(latest) ? latest : host;
                })
                .orElse(host);
    }

    /** Returns the host's time, for a comparison with the times of its files. */
    public Instant hostTime() {
        return hostClock.instant();
    }

    /** Measures the clock with which PostgreSQL dates commits and backups. Empty until the store's time is known. */
    public Optional<ClockSkew> measureSkew() {
        return reference.map(known -> {
            Instant earliest = known.earliest().plus(since(known));
            Instant server = serverTime().orElseGet(hostClock::instant);
            Duration uncertainty = Duration.between(earliest, known.latest().plus(since(known)))
                    .dividedBy(2);
            return new ClockSkew(Duration.between(earliest.plus(uncertainty), server), uncertainty);
        });
    }

    private Duration since(StoreTime known) {
        return read().elapsed().minus(known.elapsed());
    }

    private Optional<Instant> serverTime() {
        if (!local.isReady()) {
            return Optional.empty();
        }
        try {
            return local.queryValue("SELECT (extract(epoch FROM clock_timestamp()) * 1000000)::bigint")
                    .map(micros -> Instant.EPOCH.plus(Long.parseLong(micros), ChronoUnit.MICROS));
        } catch (PostgresException e) {
            log.debug("Cannot read the server's clock; using the agent's", e);
            return Optional.empty();
        }
    }
}
