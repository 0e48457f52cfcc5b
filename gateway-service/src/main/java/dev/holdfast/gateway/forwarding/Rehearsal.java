package dev.holdfast.gateway.forwarding;

import dev.holdfast.api.json.HoldfastJson;
import dev.holdfast.gateway.GatewaySettings;
import dev.holdfast.gateway.activity.GatewayMeters;
import dev.holdfast.gateway.activity.NodeRecords;
import dev.holdfast.gateway.balancing.ClusterLoadBalancer;
import dev.holdfast.gateway.ejection.Ejections;
import dev.holdfast.gateway.hints.HintSender;
import dev.holdfast.gateway.hints.HintSettings;
import dev.holdfast.gateway.routing.CurrentTable;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.IOException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.cloud.gateway.filter.NettyWriteResponseFilter;
import org.springframework.cloud.gateway.handler.FilteringWebHandler;
import org.springframework.context.SmartLifecycle;
import org.springframework.http.HttpStatus;
import org.springframework.http.server.reactive.ReactorHttpHandlerAdapter;
import org.springframework.web.server.ResponseStatusException;
import org.springframework.web.server.adapter.WebHttpHandlerBuilder;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.netty.DisposableServer;
import reactor.netty.http.client.HttpClient;
import reactor.netty.http.server.HttpServer;
import reactor.netty.resources.ConnectionProvider;

/**
 * Meets failures before users do. The first ones cost a JVM far more than later ones: it loads classes, and throws away what it has
 * compiled in the belief that nothing ever fails. So before the data port opens, requests pass the same steps to nodes that fail. Nothing
 * of it touches the gateway's own table, meters and connections.
 */
final class Rehearsal implements SmartLifecycle {

    private static final Logger log = LoggerFactory.getLogger(Rehearsal.class);

    /** The quick compiler, which notes for the thorough one what happens, takes a method after 200 calls. */
    private static final int REQUESTS = 1000;

    private static final int USERS = 16;

    private static final String HERE = "127.0.0.1";

    /** To open and close a port. */
    private static final Duration PATIENCE = Duration.ofSeconds(1);

    private final Duration limit;
    private final GatewaySettings settings;
    private final NettyWriteResponseFilter answers;
    private final Clocks clocks;
    private volatile boolean running;

    record Clocks(InstantSource wall, LongSupplier nano) {}

    /** @param limit after which no request is begun any more; nothing happens when it is zero */
    Rehearsal(Duration limit, GatewaySettings settings, NettyWriteResponseFilter answers, Clocks clocks) {
        this.limit = limit;
        this.settings = settings;
        this.answers = answers;
        this.clocks = clocks;
    }

    /** Long before the web server's, which opens the port. */
    @Override
    public int getPhase() {
        return 1;
    }

    @Override
    public void start() {
        running = true;
        if (limit.isZero()) {
            return;
        }
        long begunAt = clocks.nano().getAsLong();
        try {
            long requests = play();
            log.info(
                    "{} requests were sent to nodes that fail, in {} ms, to be ready for real ones",
                    requests,
                    Duration.ofNanos(clocks.nano().getAsLong() - begunAt).toMillis());
        } catch (IOException | RuntimeException e) {
            log.warn("could not rehearse failures of nodes; the first one will take longer", e);
        }
    }

    /** Returns how many requests were answered. */
    private long play() throws IOException {
        KeptConnections connections = new KeptConnections(settings);
        ConnectionProvider users = ConnectionProvider.create("rehearsal", USERS);
        try (FailingNodes nodes = new FailingNodes();
                HintSender hints = new HintSender(
                        HintSettings.NONE,
                        HttpClient.create(),
                        HoldfastJson.jsonMapper(),
                        new SimpleMeterRegistry(),
                        clocks.nano())) {
            CurrentTable table = new CurrentTable();
            table.update(nodes.state());
            DisposableServer gateway = HttpServer.create()
                    .host(HERE)
                    .port(0)
                    .handle(new ReactorHttpHandlerAdapter(WebHttpHandlerBuilder.webHandler(
                                    unknown -> Mono.error(new ResponseStatusException(HttpStatus.NOT_FOUND)))
                            .filter(entrance(table, hints, connections))
                            .exceptionHandler(new ProblemAnswers(HoldfastJson.jsonMapper()))
                            .build()))
                    .bindNow(PATIENCE);
            try {
                return ask(HttpClient.create(users).host(HERE).port(gateway.port()));
            } finally {
                gateway.disposeNow(PATIENCE);
            }
        } finally {
            users.dispose();
            connections.stop();
        }
    }

    private long ask(HttpClient user) {
        long end = clocks.nano().getAsLong() + limit.toNanos();
        Long answered = Flux.range(0, REQUESTS)
                .takeWhile(number -> clocks.nano().getAsLong() - end < 0)
                .flatMap(number -> user.get().uri("/").response().onErrorComplete(), USERS)
                // The last ones are let finish: an answer that is cut off may leave a buffer behind.
                .take(limit.plus(PATIENCE))
                .count()
                .block();
        return answered == null ? 0 : answered;
    }

    private ClusterWebFilter entrance(CurrentTable table, HintSender hints, KeptConnections connections) {
        LongSupplier nanoClock = clocks.nano();
        Ejections ejections = new Ejections(clocks.wall(), nanoClock);
        NodeRecords nodes = new NodeRecords(table, ejections, node -> 0);
        GatewayMeters meters = new GatewayMeters(new SimpleMeterRegistry());
        TryOutcomes outcomes = new TryOutcomes(table, ejections, hints, meters, clocks.wall(), nanoClock);
        ProtocolClients clients =
                new ProtocolClients(connections, settings.upstream().connectTimeout());
        RequestHeaders headers = new RequestHeaders(settings.trusted());
        FilteringWebHandler filters = new FilteringWebHandler(
                List.of(
                        new RequestLifecycle(outcomes, meters, nanoClock),
                        new AdmissionFilter(nanoClock),
                        answers,
                        new ForwardingFilter(
                                table,
                                nodes,
                                outcomes,
                                new NodeClient(clients, headers),
                                new NodeProbes(clients, nanoClock),
                                meters,
                                nanoClock)),
                true);
        ClusterForwardings forwardings = new ClusterForwardings(
                new ClusterLoadBalancer.Surroundings(
                        table, ejections, nodes::of, ThreadLocalRandom::current, nanoClock, Optional.empty(), List::of),
                nanoClock);
        return new ClusterWebFilter(
                filters, table, forwardings, new ForwardedRequest.Measures(settings.limits(), nanoClock), List.of());
    }

    @Override
    public void stop() {
        running = false;
    }

    @Override
    public boolean isRunning() {
        return running;
    }
}
