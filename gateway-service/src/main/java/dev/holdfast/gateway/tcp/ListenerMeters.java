package dev.holdfast.gateway.tcp;

import static java.util.Objects.requireNonNull;

import dev.holdfast.gateway.tcp.route.ListenerId;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.Timer;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/** The metrics of one listener. See {@code docs/guides/tcp-listeners.md}. */
final class ListenerMeters {

    private final MeterRegistry registry;
    private final List<Meter> all = new ArrayList<>();
    private final AtomicInteger held = new AtomicInteger();
    private final AtomicInteger open = new AtomicInteger();
    private final Timer wait;
    private final Map<RefuseCause, Counter> refused = new EnumMap<>(RefuseCause.class);
    private final Map<CloseCause, Counter> closed = new EnumMap<>(CloseCause.class);

    ListenerMeters(ListenerId listener, MeterRegistry registry) {
        this.registry = registry;
        Tags tags = Tags.of("cluster", listener.cluster().value())
                .and("listener", listener.kind().tag());
        all.add(Gauge.builder("holdfast.gateway.tcp.held", held, AtomicInteger::get)
                .description("Client connections waiting for a node")
                .tags(tags)
                .strongReference(true)
                .register(registry));
        all.add(Gauge.builder("holdfast.gateway.tcp.open", open, AtomicInteger::get)
                .description("Client connections established to a node")
                .tags(tags)
                .strongReference(true)
                .register(registry));
        wait = Timer.builder("holdfast.gateway.tcp.wait")
                .description("Time from accepting a client connection to establishing the node connection")
                .tags(tags)
                .register(registry);
        all.add(wait);
        for (RefuseCause cause : RefuseCause.values()) {
            refused.put(
                    cause,
                    Counter.builder("holdfast.gateway.tcp.refused")
                            .description("Client connections closed before reaching a node. Causes: limit,"
                                    + " hold-timeout, client-closed, no-proxy-header, listener-closed")
                            .tags(tags.and("cause", cause.tag()))
                            .register(registry));
        }
        for (CloseCause cause : CloseCause.values()) {
            closed.put(
                    cause,
                    Counter.builder("holdfast.gateway.tcp.closed")
                            .description("Client connections closed after reaching a node. Causes: ended, broken,"
                                    + " epoch (new primary), ineligible (standby may no longer serve), idle,"
                                    + " listener-closed")
                            .tags(tags.and("cause", cause.tag()))
                            .register(registry));
        }
        all.addAll(refused.values());
        all.addAll(closed.values());
    }

    void recordHeld() {
        held.incrementAndGet();
    }

    void recordEstablished(long waitedNanos) {
        held.decrementAndGet();
        open.incrementAndGet();
        wait.record(waitedNanos, TimeUnit.NANOSECONDS);
    }

    /** Records a connection that was refused without being held. */
    void recordRefusedOnAccept(RefuseCause cause) {
        requireNonNull(refused.get(cause)).increment();
    }

    void recordRefused(RefuseCause cause) {
        held.decrementAndGet();
        requireNonNull(refused.get(cause)).increment();
    }

    void recordClosed(CloseCause cause) {
        open.decrementAndGet();
        requireNonNull(closed.get(cause)).increment();
    }

    /** Removes the meters of a closed listener. */
    void removeAll() {
        all.forEach(registry::remove);
    }
}
