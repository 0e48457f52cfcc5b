package dev.holdfast.gateway.forwarding.mirror;

import dev.holdfast.gateway.forwarding.PrivateConnections;
import dev.holdfast.gateway.http.stage.BodyCopier;
import dev.holdfast.gateway.http.stage.ForwardingChain;
import dev.holdfast.gateway.http.stage.ForwardingStage;
import dev.holdfast.gateway.http.stage.Subrequest;
import dev.holdfast.gateway.routing.RouteMatch;
import dev.holdfast.gateway.routing.RoutedCluster;
import dev.holdfast.gateway.routing.RoutingTableHolder;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.traffic.MirrorSettings;
import dev.holdfast.model.traffic.Route;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.function.IntSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.core.io.buffer.DataBuffer;
import org.springframework.http.HttpHeaders;
import org.springframework.http.server.reactive.ServerHttpRequest;
import org.springframework.http.server.reactive.ServerHttpRequestDecorator;
import org.springframework.web.server.ServerWebExchange;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Scheduler;

/**
 * Sends copies of requests to the cluster's mirror cluster, and discards the responses. Clients do not wait for a
 * mirrored request and are not affected by its outcome. A mirrored request has one attempt, and is never mirrored
 * again.
 */
public final class MirrorStage implements ForwardingStage {

    /** Marks a mirrored request, and names its source cluster. */
    public static final String HEADER = "X-Holdfast-Mirror-Of";

    /** Beyond this, the mirror cluster is not keeping up, and further copies are dropped. */
    private static final int MAX_IN_FLIGHT = 100;

    /** Maximum request body size. {@link #MAX_IN_FLIGHT} copies use 25 MiB. */
    private static final int MAX_BODY_BYTES = 256 * 1024;

    /** Covers the whole response, so that an endless one eventually releases its permit. */
    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    private static final Logger log = LoggerFactory.getLogger(MirrorStage.class);

    private static final BodyCopier.MemoryBudget BODY_BUDGET = new BodyCopier.MemoryBudget() {

        @Override
        public boolean tryReserve(int length, int additional) {
            return length + additional <= MAX_BODY_BYTES;
        }

        @Override
        public void release(int length) {}
    };

    private final RoutingTableHolder table;
    private final IntSupplier percentile;
    private final Scheduler scheduler;
    private final MeterRegistry meters;
    private final Semaphore permits = new Semaphore(MAX_IN_FLIGHT);

    /**
     * @param percentile supplies random numbers from 0 to 99
     * @param scheduler on which mirrored requests start
     */
    public MirrorStage(RoutingTableHolder table, IntSupplier percentile, Scheduler scheduler, MeterRegistry meters) {
        this.table = table;
        this.percentile = percentile;
        this.scheduler = scheduler;
        this.meters = meters;
    }

    @Override
    public Mono<Void> handle(ServerWebExchange exchange, RouteMatch match, ForwardingChain next) {
        Optional<MirrorSettings> declared = match.cluster().settings().mirror();
        if (declared.isEmpty()) {
            return next.forward(exchange, match);
        }
        HttpHeaders headers = exchange.getRequest().getHeaders();
        if (headers.containsHeader(HEADER)
                || headers.containsHeader(HttpHeaders.UPGRADE)
                || PrivateConnections.areNeededBy(exchange.getRequest())
                || percentile.getAsInt() >= declared.get().percent()) {
            return next.forward(exchange, match);
        }
        MirrorSender sender =
                new MirrorSender(exchange, match, next, declared.get().cluster());
        if (headers.getContentLength() <= 0 && !headers.containsHeader(HttpHeaders.TRANSFER_ENCODING)) {
            sender.send(new byte[0]);
            return next.forward(exchange, match);
        }
        BodyCopier copier = new BodyCopier(BODY_BUDGET, sender::send, sender::countDropped);
        ServerHttpRequest copying = new ServerHttpRequestDecorator(exchange.getRequest()) {
            @Override
            public Flux<DataBuffer> getBody() {
                return copier.tee(super.getBody());
            }
        };
        return next.forward(exchange.mutate().request(copying).build(), match);
    }

    /** Sends the copy of one request to the mirror cluster. */
    private final class MirrorSender {

        private final ServerWebExchange original;
        private final RouteMatch match;
        private final ForwardingChain next;
        private final ClusterId mirror;

        MirrorSender(ServerWebExchange original, RouteMatch match, ForwardingChain next, ClusterId mirror) {
            this.original = original;
            this.match = match;
            this.next = next;
            this.mirror = mirror;
        }

        void send(byte[] body) {
            RoutedCluster cluster = table.get().cluster(mirror);
            if (cluster == null || !permits.tryAcquire()) {
                countDropped();
                return;
            }
            Subrequest copy = new Subrequest(
                    original,
                    new MirrorRequest(original.getRequest(), match.cluster().id(), body),
                    new DiscardingResponse(original.getResponse().bufferFactory()));
            var _ = Mono.defer(() -> next.forward(copy, new RouteMatch(cluster, route(), match.headersPrepared())))
                    .timeout(TIMEOUT, scheduler)
                    .subscribeOn(scheduler)
                    .doFinally(signal -> permits.release())
                    .subscribe(nothing -> {}, this::onError, () -> countOutcome("responded"));
        }

        /** Omits the labels, priority and rate limit of the original route, which apply only to the source cluster. */
        private Route route() {
            return new Route(match.route().host(), match.route().pathPrefix());
        }

        void countDropped() {
            countOutcome("dropped");
        }

        private void onError(Throwable error) {
            log.debug("Mirrored request to cluster {} failed", mirror, error);
            countOutcome("failed");
        }

        private void countOutcome(String outcome) {
            Counter.builder("holdfast.gateway.mirrored")
                    .description("Requests mirrored to another cluster. Outcomes: responded, failed, dropped")
                    .tag("cluster", match.cluster().id().value())
                    .tag("outcome", outcome)
                    .register(meters)
                    .increment();
        }
    }
}
