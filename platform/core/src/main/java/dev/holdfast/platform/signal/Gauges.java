package dev.holdfast.platform.signal;

import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.Tags;
import java.util.Map;

/**
 * A gauge whose series are replaced as a whole. Unlike {@link MultiGauge} with {@code overwrite}, it never registers a
 * series again, which a concurrent scrape could see twice. Thread-safe.
 */
public final class Gauges {

    private final MultiGauge gauge;
    private volatile Map<Tags, Number> values = Map.of();

    public Gauges(MultiGauge gauge) {
        this.gauge = gauge;
    }

    public synchronized void set(Map<Tags, Number> latest) {
        values = Map.copyOf(latest);
        gauge.register(
                latest.keySet().stream()
                        .<MultiGauge.Row<?>>map(
                                tags -> MultiGauge.Row.of(tags, () -> values.getOrDefault(tags, Double.NaN)))
                        .toList(),
                false);
    }
}
