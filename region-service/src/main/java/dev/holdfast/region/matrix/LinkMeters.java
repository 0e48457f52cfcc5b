package dev.holdfast.region.matrix;

import dev.holdfast.api.RegionMatrixView;
import dev.holdfast.platform.store.ClusterStateReplica;
import dev.holdfast.model.topology.Region;
import dev.holdfast.model.topology.RegionId;
import dev.holdfast.region.load.TrafficDesk;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.Tags;
import java.util.ArrayList;
import java.util.List;
import java.util.function.ToDoubleFunction;

/** Shows the links between regions as metrics, of each two that are declared. */
final class LinkMeters {

    private static final double NANOS_PER_SECOND = 1e9;

    private final MultiGauge latency;
    private final MultiGauge loss;
    private final TrafficDesk traffic;

    LinkMeters(MeterRegistry meters, TrafficDesk traffic) {
        this.traffic = traffic;
        this.latency = MultiGauge.builder("holdfast.region.latency")
                .description("How long connections from a region's gateways to nodes of another one take")
                .baseUnit("seconds")
                .register(meters);
        this.loss = MultiGauge.builder("holdfast.region.loss")
                .description("Percent of the tries to connect that have failed lately")
                .baseUnit("percent")
                .register(meters);
    }

    void follow(ClusterStateReplica replica) {
        replica.onChange(
                state -> declare(state.regions().stream().map(Region::id).toList()));
    }

    private void declare(List<RegionId> regions) {
        latency.register(rows(
                regions,
                link -> link.latency()
                        .map(time -> time.toNanos() / NANOS_PER_SECOND)
                        .orElse(Double.NaN)));
        loss.register(rows(regions, RegionMatrixView.Link::lossPercent));
    }

    private List<MultiGauge.Row<?>> rows(List<RegionId> regions, ToDoubleFunction<RegionMatrixView.Link> value) {
        List<MultiGauge.Row<?>> rows = new ArrayList<>();
        for (RegionId from : regions) {
            for (RegionId to : regions) {
                if (!from.equals(to)) {
                    rows.add(MultiGauge.Row.of(
                            Tags.of("from", from.value(), "to", to.value()),
                            traffic,
                            desk -> desk.links().stream()
                                    .filter(link -> link.from().equals(from)
                                            && link.to().equals(to))
                                    .mapToDouble(value)
                                    .findFirst()
                                    .orElse(Double.NaN)));
                }
            }
        }
        return rows;
    }
}
