package dev.holdfast.failover.publication;

import dev.holdfast.model.id.ClusterId;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.Locale;
import java.util.function.DoubleSupplier;

/** Publication metrics, documented in {@code docs/guides/endpoint-publication.md}. */
record PublicationMetrics(MeterRegistry registry) {

    /** The outcome of an attempt. */
    enum Outcome {
        PUBLISHED,
        WITHDRAWN,
        FAILED
    }

    void countUpdate(ClusterId cluster, String kind, Outcome outcome) {
        Counter.builder("holdfast.publication.updates")
                .description("Attempts to publish endpoints. Providers: dns, kubernetes. Outcomes: published,"
                        + " withdrawn, failed")
                .tag("cluster", cluster.value())
                .tag("provider", kind)
                .tag("outcome", outcome.name().toLowerCase(Locale.ROOT))
                .register(registry)
                .increment();
    }

    /**
     * Registers the lag gauge.
     *
     * @param seconds how long the published state has differed from the desired state; called from any thread and
     *     strongly referenced by the gauge
     */
    Gauge registerLagGauge(ClusterId cluster, String kind, DoubleSupplier seconds) {
        return Gauge.builder("holdfast.publication.behind", seconds, DoubleSupplier::getAsDouble)
                .description("How long the published endpoints have been out of date; alert above 10 s")
                .baseUnit("seconds")
                .tag("cluster", cluster.value())
                .tag("provider", kind)
                .strongReference(true)
                .register(registry);
    }

    void remove(Gauge gauge) {
        registry.remove(gauge);
    }
}
