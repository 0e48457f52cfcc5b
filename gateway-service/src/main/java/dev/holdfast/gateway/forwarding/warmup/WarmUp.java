package dev.holdfast.gateway.forwarding.warmup;

import dev.holdfast.api.json.HoldfastJson;
import dev.holdfast.gateway.balancing.ClusterLoadBalancer.BalancerContext;
import dev.holdfast.gateway.balancing.activity.GatewayMeters;
import dev.holdfast.gateway.balancing.activity.NodeStatsRegistry;
import dev.holdfast.gateway.balancing.ejection.OutlierDetector;
import dev.holdfast.gateway.balancing.hints.HintSender;
import dev.holdfast.gateway.balancing.hints.HintSettings;
import dev.holdfast.gateway.forwarding.AdmissionFilter;
import dev.holdfast.gateway.forwarding.AttemptRecorder;
import dev.holdfast.gateway.forwarding.ClusterForwardingRegistry;
import dev.holdfast.gateway.forwarding.ClusterWebFilter;
import dev.holdfast.gateway.forwarding.ConnectionPool;
import dev.holdfast.gateway.forwarding.ForwardingFilter;
import dev.holdfast.gateway.forwarding.NodeClient;
import dev.holdfast.gateway.forwarding.NodeProbes;
import dev.holdfast.gateway.forwarding.ProtocolClients;
import dev.holdfast.gateway.forwarding.RequestHeadersFilter;
import dev.holdfast.gateway.forwarding.RequestLifecycleFilter;
import dev.holdfast.gateway.http.ProblemResponseHandler;
import dev.holdfast.gateway.http.rules.RouteSelector;
import dev.holdfast.gateway.routing.RoutingTableHolder;
import dev.holdfast.gateway.settings.GatewaySettings;
import dev.holdfast.platform.tls.ClientBundles;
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
 * Warms up the JVM's failure paths before the data port opens, by sending requests through the forwarding filters to
 * failing nodes. The first failures are far more expensive than later ones, because the JVM loads classes and
 * deoptimizes code that it compiled for the success path. Does not use the gateway's routing table, meters or
 * connections.
 */
public final class WarmUp implements SmartLifecycle {

    private static final Logger log = LoggerFactory.getLogger(WarmUp.class);

    /** The C1 compiler, which collects the profile for C2, compiles a method after 200 calls. */
    private static final int REQUESTS = 1000;

    private static final int CLIENTS = 16;

    private static final String LOOPBACK = "127.0.0.1";

    /** Timeout for opening and closing a port. */
    private static final Duration TIMEOUT = Duration.ofSeconds(1);

    private final Duration maxDuration;
    private final GatewaySettings settings;
    private final NettyWriteResponseFilter responseWriter;
    private final InstantSource clock;
    private final LongSupplier nanoClock;
    private volatile boolean running;

    /** @param maxDuration time after which no further request starts; zero disables the warm-up */
    public WarmUp(
            Duration maxDuration,
            GatewaySettings settings,
            NettyWriteResponseFilter responseWriter,
            InstantSource clock,
            LongSupplier nanoClock) {
        this.maxDuration = maxDuration;
        this.settings = settings;
        this.responseWriter = responseWriter;
        this.clock = clock;
        this.nanoClock = nanoClock;
    }

    /** Starts well before the web server, which opens the port. */
    @Override
    public int getPhase() {
        return 1;
    }

    @Override
    public void start() {
        running = true;
        if (maxDuration.isZero()) {
            return;
        }
        long startedAt = nanoClock.getAsLong();
        try {
            long requests = run();
            log.info(
                    "Warm-up sent {} requests to simulated failing nodes in {} ms",
                    requests,
                    Duration.ofNanos(nanoClock.getAsLong() - startedAt).toMillis());
        } catch (IOException | RuntimeException e) {
            log.warn("Warm-up failed; handling the first node failure will take longer", e);
        }
    }

    /** Returns the number of responses received. */
    private long run() throws IOException {
        ConnectionPool pool = new ConnectionPool(settings);
        ConnectionProvider clientPool = ConnectionProvider.create("warm-up", CLIENTS);
        try (WarmUpCluster cluster = new WarmUpCluster();
                HintSender hints = new HintSender(
                        HintSettings.NONE,
                        HttpClient.create(),
                        HoldfastJson.jsonMapper(),
                        new SimpleMeterRegistry(),
                        nanoClock)) {
            RoutingTableHolder table = new RoutingTableHolder();
            table.update(cluster.routingState());
            DisposableServer gateway = HttpServer.create()
                    .host(LOOPBACK)
                    .port(0)
                    .handle(new ReactorHttpHandlerAdapter(WebHttpHandlerBuilder.webHandler(
                                    unknown -> Mono.error(new ResponseStatusException(HttpStatus.NOT_FOUND)))
                            .filter(buildFilter(table, hints, pool))
                            .exceptionHandler(new ProblemResponseHandler(HoldfastJson.jsonMapper()))
                            .build()))
                    .bindNow(TIMEOUT);
            try {
                return sendRequests(HttpClient.create(clientPool).host(LOOPBACK).port(gateway.port()));
            } finally {
                gateway.disposeNow(TIMEOUT);
            }
        } finally {
            clientPool.dispose();
            pool.stop();
        }
    }

    private long sendRequests(HttpClient client) {
        long end = nanoClock.getAsLong() + maxDuration.toNanos();
        Long responses = Flux.range(0, REQUESTS)
                .takeWhile(number -> nanoClock.getAsLong() - end < 0)
                .flatMap(number -> client.get().uri("/").response().onErrorComplete(), CLIENTS)
                // Let the last requests finish, because an aborted response may leak a buffer.
                .take(maxDuration.plus(TIMEOUT))
                .count()
                .block();
        return responses == null ? 0 : responses;
    }

    private ClusterWebFilter buildFilter(RoutingTableHolder table, HintSender hints, ConnectionPool pool) {

        OutlierDetector outlierDetector = new OutlierDetector(clock, nanoClock);
        NodeStatsRegistry nodes = new NodeStatsRegistry(table, outlierDetector, node -> 0);
        GatewayMeters meters = new GatewayMeters(new SimpleMeterRegistry());
        AttemptRecorder recorder = new AttemptRecorder(table, nodes, outlierDetector, hints, meters, clock, nanoClock);
        ProtocolClients clients = new ProtocolClients(pool, settings.upstream().connectTimeout(), ClientBundles.NONE);
        NodeClient client = new NodeClient(clients, new RequestHeadersFilter(settings.parseTrustedProxies()));
        NodeProbes probes = new NodeProbes(clients, nodes, recorder, nanoClock);
        FilteringWebHandler filters = new FilteringWebHandler(
                List.of(
                        new RequestLifecycleFilter(recorder, meters, nanoClock),
                        new AdmissionFilter(),
                        responseWriter,
                        new ForwardingFilter(table, nodes, recorder, client, probes, meters, nanoClock)),
                true);
        ClusterForwardingRegistry registry = new ClusterForwardingRegistry(new BalancerContext(
                table, outlierDetector, nodes::of, ThreadLocalRandom::current, nanoClock, Optional.empty(), List::of));
        return new ClusterWebFilter(
                filters, RouteSelector.withoutPredicates(table), registry, settings.limits(), nanoClock, List.of());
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
