package dev.holdfast.health.probe;

import dev.holdfast.model.health.ProbeOutcome;
import dev.holdfast.platform.store.NodeHeartbeats.Beat;
import dev.holdfast.platform.store.StoreUnavailableException;
import dev.holdfast.model.topology.HeartbeatCheck;
import dev.holdfast.model.topology.NodeId;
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
 * Looks how long ago a node said that it is alive. The store keeps that, so it doesn't matter which replica was told.
 *
 * <p>While the store can't be reached no node can be heard, and afterwards each gets the time that its heartbeats may be apart:
 * until then, silence tells nothing. How long a node is silent is measured by this observer's clock, for the store's may be set.
 */
final class HeartbeatProtocol implements Protocol {

    /** One question to the store serves all nodes that are checked within this time. */
    private static final Duration FRESH = Duration.ofMillis(250);

    /** A store that takes longer to answer keeps the nodes' heartbeats waiting too, so that is a gap. */
    private static final Duration SLOW = Duration.ofSeconds(1);

    private final Supplier<Map<NodeId, Beat>> newest;
    private final LongSupplier nanoClock;
    private final Mono<Heard> heard;
    private volatile Optional<Long> reachableSince = Optional.empty();
    private volatile Map<NodeId, Arrival> arrivals = Map.of();
    private volatile long readAt;

    /** @param newest heartbeats, from a store that takes new ones; may block */
    HeartbeatProtocol(Supplier<Map<NodeId, Beat>> newest, LongSupplier nanoClock) {
        this.newest = newest;
        this.nanoClock = nanoClock;
        this.heard = Mono.fromCallable(this::read)
                .subscribeOn(Schedulers.boundedElastic())
                .cache(known -> FRESH, failure -> Duration.ZERO, () -> Duration.ZERO);
    }

    /** A heartbeat, known by the store's time, and when it came by this observer's clock, in nanoseconds. */
    record Arrival(Instant beat, long at) {}

    /**
     * What the store told.
     *
     * @param reachableSince since when it has told without a gap, in nanoseconds
     * @param arrivals of the newest heartbeats
     */
    record Heard(long reachableSince, Map<NodeId, Arrival> arrivals) {

        /** Empty when nothing can be told of the node. */
        Optional<Seen> judge(NodeId node, Duration ttl, long now) {
            Optional<Duration> age =
                    Optional.ofNullable(arrivals.get(node)).map(newest -> Duration.ofNanos(now - newest.at()));
            if (age.filter(since -> since.compareTo(ttl) <= 0).isPresent()) {
                return age.map(since -> Seen.success("heartbeat %d s ago".formatted(since.toSeconds())));
            }
            if (now - reachableSince < ttl.toNanos()) {
                return Optional.empty();
            }
            String silence = age.map(since -> "no heartbeat for %d s".formatted(since.toSeconds()))
                    .orElse("no heartbeat yet");
            return Optional.of(new Seen(
                    ProbeOutcome.OVERDUE, "%s, and one is due every %d s".formatted(silence, ttl.toSeconds())));
        }
    }

    @Override
    public Mono<Seen> ask(CheckTarget target, Line line) {
        Duration ttl = target.check().heartbeat().orElse(HeartbeatCheck.DEFAULT).ttl();
        return heard.flatMap(known -> Mono.justOrEmpty(known.judge(target.node(), ttl, nanoClock.getAsLong())))
                // Whoever writes to the store says that it is away. That it is slow is no node's fault either.
                .onErrorResume(StoreUnavailableException.class, away -> Mono.empty())
                .take(target.check().timeout().dividedBy(2));
    }

    /** Asks the store; one call at a time. */
    Heard read() {
        long asked = nanoClock.getAsLong();
        try {
            Map<NodeId, Beat> beats = newest.get();
            long now = nanoClock.getAsLong();
            long sinceLastRead = now - readAt;
            readAt = now;
            long since = now - asked > SLOW.toNanos() ? now : reachableSince.orElse(now);
            reachableSince = Optional.of(since);
            arrivals = beats.entrySet().stream()
                    .collect(Collectors.toUnmodifiableMap(
                            Map.Entry::getKey, beat -> arrival(beat.getKey(), beat.getValue(), now, sinceLastRead)));
            return new Heard(since, arrivals);
        } catch (StoreUnavailableException e) {
            reachableSince = Optional.empty();
            throw e;
        }
    }

    private Arrival arrival(NodeId node, Beat beat, long now, long sinceLastRead) {
        Arrival known = arrivals.get(node);
        if (known != null && known.beat().equals(beat.at())) {
            return known;
        }
        // The store's clock may have been set, so it is believed only as far as this observer's own allows.
        long longest = known == null ? Long.MAX_VALUE : sinceLastRead;
        return new Arrival(beat.at(), now - Math.clamp(beat.age().toNanos(), 0, longest));
    }
}
