package dev.holdfast.gateway.control.status;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.core.io.buffer.DataBuffer;
import org.springframework.core.io.buffer.DataBufferFactory;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import tools.jackson.databind.json.JsonMapper;

/**
 * Streams the status as server-sent events. The full status is sent on connection and after each change, at most five
 * times per second. It is polled and serialized once for all subscribers, and only while there are any.
 *
 * <p>A slow subscriber skips intermediate events: the latest event is read immediately before it is written.
 */
final class StatusFeed {

    /** The polling interval. */
    static final Duration TICK = Duration.ofMillis(200);

    /** Request counts change constantly, so changes that affect only counts are sent at this reduced rate. */
    static final int TICKS_BETWEEN_COUNTS = 5;

    /** Lets both ends detect that an idle connection is still alive. */
    static final Duration HEARTBEAT = Duration.ofSeconds(10);

    private static final String HEARTBEAT_FRAME = ": heartbeat\n\n";

    private final Supplier<StatusView> status;
    private final JsonMapper mapper;
    private final Mono<Void> closing;
    private final Flux<Event> events;

    /** @param closing ends all streams, so that shutdown does not wait for subscribers to disconnect */
    StatusFeed(Supplier<StatusView> status, JsonMapper mapper, Mono<Void> closing) {
        this.status = status;
        this.mapper = mapper;
        this.closing = closing;
        this.events = Flux.interval(Duration.ZERO, TICK)
                .onBackpressureDrop()
                .scan(Event.NONE, this::nextEvent)
                .skip(1)
                .distinctUntilChanged(Event::number)
                .replay(1)
                .refCount();
    }

    /** Returns the stream for one subscriber. Each group of buffers is one event, and may be empty. */
    Flux<Flux<DataBuffer>> frames(DataBufferFactory buffers) {
        AtomicReference<Event> newest = new AtomicReference<>(Event.NONE);
        AtomicReference<Event> written = new AtomicReference<>(Event.NONE);
        Flux<Flux<DataBuffer>> changes = events.doOnNext(newest::set)
                .onBackpressureLatest()
                .map(signal -> Flux.defer(() -> {
                    Event event = newest.get();
                    return event.equals(written.getAndSet(event))
                            ? Flux.empty()
                            : Flux.just(toBuffer(event.frame(), buffers));
                }));
        Flux<Flux<DataBuffer>> heartbeats = Flux.interval(HEARTBEAT)
                .onBackpressureDrop()
                .map(tick -> Flux.just(toBuffer(HEARTBEAT_FRAME, buffers)));
        return Flux.merge(changes, heartbeats).takeUntilOther(closing);
    }

    private Event nextEvent(Event previous, long tick) {
        StatusView now = status.get();
        StatusView before = previous.view();
        boolean onlyCounts = before != null && now.withoutCounts().equals(before.withoutCounts());
        if (now.equals(before) || (onlyCounts && tick % TICKS_BETWEEN_COUNTS != 0)) {
            return previous;
        }
        String frame = "data: " + mapper.writeValueAsString(now) + "\n\n";
        return new Event(previous.number() + 1, now, frame);
    }

    private static DataBuffer toBuffer(String frame, DataBufferFactory buffers) {
        return buffers.wrap(frame.getBytes(StandardCharsets.UTF_8));
    }

    /**
     * A serialized status.
     *
     * @param number the sequence number; 0 before the first event
     */
    private record Event(long number, @Nullable StatusView view, String frame) {

        static final Event NONE = new Event(0, null, "");
    }
}
