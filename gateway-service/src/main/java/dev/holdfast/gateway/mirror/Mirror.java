package dev.holdfast.gateway.mirror;

import dev.holdfast.gateway.forwarding.PrivateConnections;
import dev.holdfast.gateway.routing.CurrentTable;
import dev.holdfast.gateway.routing.RouteMatch;
import dev.holdfast.gateway.routing.RoutedCluster;
import dev.holdfast.gateway.stage.BodyCopy;
import dev.holdfast.gateway.stage.Forwarding;
import dev.holdfast.gateway.stage.OwnExchange;
import dev.holdfast.gateway.stage.Stage;
import dev.holdfast.model.topology.ClusterId;
import dev.holdfast.model.topology.MirrorSettings;
import dev.holdfast.model.topology.Route;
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
 * Sends copies of requests to the cluster that theirs declares as its mirror, and throws the answers away. Users neither
 * wait for that nor notice how it ends. A copy is tried once, and is never copied again.
 */
public final class Mirror implements Stage {

    /** Marks a copy, and names the cluster whose request it was. */
    public static final String HEADER = "X-Holdfast-Mirror-Of";

    /** More would mean that the other cluster doesn't keep up; then it gets fewer. */
    private static final int MAX_UNDER_WAY = 100;

    /** Of a request's body: with {@link #MAX_UNDER_WAY} copies they take 25 MiB. */
    private static final int MAX_BODY_BYTES = 256 * 1024;

    /** Until the end of the answer, so that one which never ends makes room for others. */
    private static final Duration LONGEST = Duration.ofMinutes(1);

    private static final Logger log = LoggerFactory.getLogger(Mirror.class);

    private static final BodyCopy.Room ROOM = new BodyCopy.Room() {

        @Override
        public boolean take(int length, int more) {
            return length + more <= MAX_BODY_BYTES;
        }

        @Override
        public void giveBack(int length) {}
    };

    private final CurrentTable table;
    private final IntSupplier percentile;
    private final Scheduler scheduler;
    private final MeterRegistry meters;
    private final Semaphore room = new Semaphore(MAX_UNDER_WAY);

    /**
     * @param percentile by chance 0 to 99
     * @param scheduler on which copies set out
     */
    public Mirror(CurrentTable table, IntSupplier percentile, Scheduler scheduler, MeterRegistry meters) {
        this.table = table;
        this.percentile = percentile;
        this.scheduler = scheduler;
        this.meters = meters;
    }

    @Override
    public Mono<Void> handle(ServerWebExchange exchange, RouteMatch match, Forwarding next) {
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
        Copies copies = new Copies(exchange, match, next, declared.get().cluster());
        if (headers.getContentLength() <= 0 && !headers.containsHeader(HttpHeaders.TRANSFER_ENCODING)) {
            copies.send(new byte[0]);
            return next.forward(exchange, match);
        }
        BodyCopy body = new BodyCopy(ROOM, copies::send, copies::drop);
        return next.forward(
                exchange.mutate()
                        .request(new Copied(exchange.getRequest(), body))
                        .build(),
                match);
    }

    /** What a request is copied from, and where the copy goes. */
    private final class Copies {

        private final ServerWebExchange user;
        private final RouteMatch match;
        private final Forwarding next;
        private final ClusterId mirror;

        Copies(ServerWebExchange user, RouteMatch match, Forwarding next, ClusterId mirror) {
            this.user = user;
            this.match = match;
            this.next = next;
            this.mirror = mirror;
        }

        void send(byte[] body) {
            RoutedCluster cluster = table.get().cluster(mirror);
            if (cluster == null || !room.tryAcquire()) {
                drop();
                return;
            }
            OwnExchange copy = new OwnExchange(
                    user,
                    new Copy(user.getRequest(), match.cluster().id(), body),
                    new UnseenAnswer(user.getResponse().bufferFactory()));
            var _ = Mono.defer(() -> next.forward(copy, new RouteMatch(cluster, route())))
                    .timeout(LONGEST, scheduler)
                    .subscribeOn(scheduler)
                    .doFinally(signal -> room.release())
                    .subscribe(nothing -> {}, this::failed, () -> count("answered"));
        }

        /** Labels, priority and rate limit of the user's route are about the other cluster. */
        private Route route() {
            return new Route(match.route().host(), match.route().pathPrefix());
        }

        void drop() {
            count("dropped");
        }

        private void failed(Throwable error) {
            log.debug("a copy for {} failed", mirror, error);
            count("failed");
        }

        private void count(String outcome) {
            Counter.builder("holdfast.gateway.mirrored")
                    .description("Copies of requests for another cluster, by what became of them")
                    .tag("cluster", match.cluster().id().value())
                    .tag("outcome", outcome)
                    .register(meters)
                    .increment();
        }
    }

    /** A user's request whose body is copied while a node gets it. */
    private static final class Copied extends ServerHttpRequestDecorator {

        private final BodyCopy copy;

        Copied(ServerHttpRequest request, BodyCopy copy) {
            super(request);
            this.copy = copy;
        }

        @Override
        public Flux<DataBuffer> getBody() {
            return copy.of(super.getBody());
        }
    }
}
