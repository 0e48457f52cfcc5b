package dev.holdfast.gateway.fault;

import dev.holdfast.gateway.routing.RouteMatch;
import dev.holdfast.gateway.stage.Forwarding;
import dev.holdfast.gateway.stage.Stage;
import dev.holdfast.model.state.ClusterState;
import dev.holdfast.model.topology.ClusterId;
import dev.holdfast.model.traffic.ClusterTraffic;
import dev.holdfast.model.traffic.Fault;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.IntSupplier;
import java.util.function.LongSupplier;
import org.springframework.http.HttpHeaders;
import org.springframework.http.server.reactive.ServerHttpResponse;
import org.springframework.web.server.ServerWebExchange;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Scheduler;

/**
 * Does to requests what operators have ordered for a drill, before any node gets them. Each fault ends by itself: at its time
 * by the wall clock, or when this gateway has known it for as long as it was to last, whichever is first. So neither a
 * wrong clock nor the loss of everything that could end it makes it last longer.
 */
public final class FaultInjection implements Stage, Consumer<ClusterState> {

    /** Marks answers that no node has given. */
    public static final String HEADER = "X-Holdfast-Fault";

    private final Clocks clocks;
    private final IntSupplier percentile;
    private final MeterRegistry meters;
    private volatile Map<ClusterId, Known> faults = Map.of();

    /** @param timer for requests that are delayed */
    public record Clocks(InstantSource wall, LongSupplier nano, Scheduler timer) {}

    private record Known(Fault fault, long since) {}

    /** @param percentile by chance 0 to 99 */
    public FaultInjection(Clocks clocks, IntSupplier percentile, MeterRegistry meters) {
        this.clocks = clocks;
        this.percentile = percentile;
        this.meters = meters;
    }

    /** Takes over what is ordered now. */
    @Override
    public synchronized void accept(ClusterState state) {
        Map<ClusterId, Known> before = faults;
        Map<ClusterId, Known> now = new HashMap<>();
        state.clusters()
                .forEach((id, members) -> members.traffic()
                        .flatMap(ClusterTraffic::fault)
                        .ifPresent(fault -> {
                            Known known = before.get(id);
                            now.put(
                                    id,
                                    known != null && known.fault().equals(fault)
                                            ? known
                                            : new Known(fault, clocks.nano().getAsLong()));
                        }));
        faults = Map.copyOf(now);
    }

    @Override
    public Mono<Void> handle(ServerWebExchange exchange, RouteMatch match, Forwarding next) {
        Known known = faults.get(match.cluster().id());
        if (known == null
                || isOver(known)
                || percentile.getAsInt() >= known.fault().percent()) {
            return next.forward(exchange, match);
        }
        Fault fault = known.fault();
        ClusterId cluster = match.cluster().id();
        Mono<Void> rest = Mono.defer(() -> {
            if (fault.abort().isEmpty()) {
                return next.forward(exchange, match);
            }
            count(cluster, "abort");
            return abort(exchange.getResponse(), fault.abort().get());
        });
        if (fault.delay().isEmpty()) {
            return rest;
        }
        count(cluster, "delay");
        return Mono.delay(fault.delay().get(), clocks.timer()).then(rest);
    }

    private boolean isOver(Known known) {
        return clocks.nano().getAsLong() - known.since()
                        >= known.fault().length().toNanos()
                || !clocks.wall().instant().isBefore(known.fault().until());
    }

    private static Mono<Void> abort(ServerHttpResponse response, int status) {
        response.setRawStatusCode(status);
        response.getHeaders().set(HEADER, "abort");
        response.getHeaders().set(HttpHeaders.CACHE_CONTROL, "no-store");
        response.getHeaders().setContentLength(0);
        return response.setComplete();
    }

    private void count(ClusterId cluster, String fault) {
        Counter.builder("holdfast.gateway.faults")
                .description("Requests that were delayed or answered for a drill")
                .tag("cluster", cluster.value())
                .tag("fault", fault)
                .register(meters)
                .increment();
    }
}
