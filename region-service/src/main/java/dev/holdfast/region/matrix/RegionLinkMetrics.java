package dev.holdfast.region.matrix;

import dev.holdfast.api.RegionMatrixView.Link;
import dev.holdfast.model.id.RegionId;
import dev.holdfast.model.state.ClusterState;
import dev.holdfast.model.topology.Region;
import dev.holdfast.platform.store.ClusterStateReplica;
import dev.holdfast.region.load.RegionTraffic;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.Tags;
import java.util.ArrayList;
import java.util.List;
import java.util.function.ToDoubleFunction;
import org.springframework.stereotype.Component;

/** Exports latency and loss gauges for each pair of declared regions. */
@Component
final class RegionLinkMetrics {

    private static final double NANOS_PER_SECOND = 1e9;

    private final MultiGauge latency;
    private final MultiGauge loss;
    private final RegionTraffic traffic;

    RegionLinkMetrics(MeterRegistry meters, RegionTraffic traffic, ClusterStateReplica replica) {
        this.traffic = traffic;
        this.latency = MultiGauge.builder("holdfast.region.latency")
                .description("Connection latency from the gateways of one region to the nodes of another; the same"
                        + " on all replicas")
                .baseUnit("seconds")
                .register(meters);
        this.loss = MultiGauge.builder("holdfast.region.loss")
                .description("Percentage of recent connection attempts that failed")
                .baseUnit("percent")
                .register(meters);
        replica.onChange(this::registerGauges);
        registerGauges(replica.state());
    }

    private synchronized void registerGauges(ClusterState state) {
        List<RegionId> regions = state.regions().stream().map(Region::id).toList();
        latency.register(toGaugeRows(
                regions,
                link -> link.latency()
                        .map(time -> time.toNanos() / NANOS_PER_SECOND)
                        .orElse(Double.NaN)));
        loss.register(toGaugeRows(regions, Link::lossPercent));
    }

    private List<MultiGauge.Row<?>> toGaugeRows(List<RegionId> regions, ToDoubleFunction<Link> value) {
        List<MultiGauge.Row<?>> rows = new ArrayList<>();
        for (RegionId from : regions) {
            for (RegionId to : regions) {
                if (!from.equals(to)) {
                    rows.add(MultiGauge.Row.of(
                            Tags.of("from", from.value(), "to", to.value()),
                            traffic,
                            poller -> poller.links().stream()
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
