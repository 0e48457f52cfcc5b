package dev.holdfast.health.probe;

import dev.holdfast.model.check.HeartbeatCheck;
import dev.holdfast.model.health.ProbeOutcome;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.platform.store.NodeHeartbeats.Heartbeat;
import dev.holdfast.platform.store.StoreUnavailableException;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

/**
 * Checks the age of a node's last heartbeat. Heartbeats are in the store, so it does not matter which replica received
 * them.
 *
 * <p>No heartbeat can be recorded while the store or the services are down, so such an outage extends the deadline by its
 * length. The age is measured by this observer's clock, because the store's clock may be adjusted.
 */
final class HeartbeatProbe implements ProtocolProbe {

    /** One store query serves all nodes that are checked within this time. */
    private static final Duration CACHE_TTL = Duration.ofMillis(250);

    /** A slower store also delays node heartbeats, so a slower read counts as an outage. */
    private static final Duration SLOW_READ_THRESHOLD = Duration.ofSeconds(1);

    /** After an outage, the path of a heartbeat may need this long to work again, beyond what this observer sees. */
    private static final Duration RECOVERY_TIME = Duration.ofSeconds(30);

    private final Supplier<Map<NodeId, Heartbeat>> latest;
    private final LongSupplier nanoClock;
    private final Mono<Snapshot> cachedSnapshot;
    private volatile Optional<Long> reachableSince = Optional.empty();
    private volatile Map<NodeId, Arrival> arrivals = Map.of();
    private volatile long readAt;

    /** When the outage began that no read has ended yet. */
    private volatile Optional<Long> outageSince = Optional.empty();

    /** @param latest supplies the latest heartbeats from a store that accepts new ones; may block */
    HeartbeatProbe(Supplier<Map<NodeId, Heartbeat>> latest, LongSupplier nanoClock) {
        this.latest = latest;
        this.nanoClock = nanoClock;
        this.cachedSnapshot = Mono.fromCallable(this::read)
                .subscribeOn(Schedulers.boundedElastic())
                .cache(known -> CACHE_TTL, failure -> Duration.ZERO, () -> Duration.ZERO);
    }

    /**
     * A heartbeat. Times are nanoseconds on this observer's clock.
     *
     * @param beat its timestamp in the store
     * @param extension the length of the outages since then
     */
    record Arrival(Instant beat, long at, long extension) {}

    /** Records that this observer has just started after it was down for so long. Call it before the first check. */
    void recordDowntime(Duration downtime) {
        outageSince = Optional.of(nanoClock.getAsLong() - downtime.toNanos());
    }

    /** The result of one query, and since when the store has been continuously reachable, in nanoseconds. */
    record Snapshot(long reachableSince, Map<NodeId, Arrival> arrivals) {

        /** Returns empty if the result is inconclusive. */
        Optional<ProbeOutput> evaluate(NodeId node, Duration ttl, long now) {
            Optional<Duration> age =
                    Optional.ofNullable(arrivals.get(node)).map(latest -> Duration.ofNanos(now - latest.at()));
            if (age.filter(since -> since.compareTo(ttl) <= 0).isPresent()) {
                return age.map(since -> ProbeOutput.success("heartbeat %d s ago".formatted(since.toSeconds())));
            }
            Arrival last = arrivals.get(node);
            boolean mayStillArrive = last == null
                    ? now - reachableSince < ttl.toNanos()
                    : now - last.at() - last.extension() <= ttl.toNanos()
                            || now - reachableSince < Math.min(ttl.toNanos(), RECOVERY_TIME.toNanos());
            if (mayStillArrive) {
                return Optional.empty();
            }
            String detail = age.map(since -> "no heartbeat for %d s".formatted(since.toSeconds()))
                    .orElse("no heartbeat yet");
            return Optional.of(new ProbeOutput(
                    ProbeOutcome.OVERDUE, "%s; expected every %d s".formatted(detail, ttl.toSeconds())));
        }
    }

    @Override
    public Mono<ProbeOutput> execute(CheckTarget target, ConnectionState state) {
        Duration ttl = target.check().heartbeat().orElse(HeartbeatCheck.DEFAULT).ttl();
        return cachedSnapshot
                .flatMap(known -> Mono.justOrEmpty(known.evaluate(target.node(), ttl, nanoClock.getAsLong())))
                // The store's writers already report an outage. A slow store is not the node's fault either.
                .onErrorResume(StoreUnavailableException.class, unavailable -> Mono.empty())
                .take(target.check().timeout().dividedBy(2));
    }

    /** Queries the store. Not thread-safe. */
    Snapshot read() {
        long startedAt = nanoClock.getAsLong();
        try {
            Map<NodeId, Heartbeat> heartbeats = latest.get();
            long now = nanoClock.getAsLong();
            long sinceLastRead = now - readAt;
            readAt = now;
            boolean isSlow = now - startedAt > SLOW_READ_THRESHOLD.toNanos();
            long outage = now - outageSince.orElse(isSlow ? startedAt : now);
            outageSince = Optional.empty();
            long since = isSlow ? now : reachableSince.orElse(now);
            reachableSince = Optional.of(since);
            arrivals = heartbeats.entrySet().stream()
                    .collect(Collectors.toUnmodifiableMap(
                            Map.Entry::getKey,
                            heartbeat -> trackArrival(
                                    heartbeat.getKey(), heartbeat.getValue(), now, sinceLastRead, outage)));
            return new Snapshot(since, arrivals);
        } catch (StoreUnavailableException e) {
            reachableSince = Optional.empty();
            outageSince = outageSince.or(() -> Optional.of(startedAt));
            throw e;
        }
    }

    private Arrival trackArrival(NodeId node, Heartbeat heartbeat, long now, long sinceLastRead, long outage) {
        Arrival known = arrivals.get(node);
        if (known != null && known.beat().equals(heartbeat.at())) {
            return new Arrival(known.beat(), known.at(), known.extension() + outage);
        }
        // The store's clock may have been adjusted, so the age is limited to what this observer's clock allows.
        long maxAge = known == null ? Long.MAX_VALUE : sinceLastRead;
        long age = Math.clamp(heartbeat.age().toNanos(), 0, maxAge);
        return new Arrival(heartbeat.at(), now - age, Math.min(age, outage));
    }
}
