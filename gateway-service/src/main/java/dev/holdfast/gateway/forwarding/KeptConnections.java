package dev.holdfast.gateway.forwarding;

import dev.holdfast.gateway.DataPlaneLimits;
import dev.holdfast.gateway.GatewaySettings;
import dev.holdfast.model.topology.Endpoint;
import io.netty.channel.ChannelOption;
import io.netty.resolver.AddressResolverGroup;
import java.time.Duration;
import org.springframework.context.SmartLifecycle;
import reactor.core.publisher.Mono;
import reactor.netty.ChannelPipelineConfigurer;
import reactor.netty.http.HttpResources;
import reactor.netty.http.client.HttpClient;
import reactor.netty.resources.ConnectionProvider;
import reactor.netty.resources.LoopResources;
import reactor.netty.transport.NameResolverProvider;

/**
 * The connections to nodes, which are kept for later requests. A node may close one at any time that it isn't used, and when that is
 * the moment in which a request sets out, nobody can tell whether the node has seen it. One that can be sent again is, so it
 * takes any connection. Others take one that was used a moment ago, or a new one: no node closes that so soon.
 */
final class KeptConnections implements SmartLifecycle {

    /** Servers that keep unused connections at all do so for 2 s or more. */
    private static final Duration MOMENT = Duration.ofSeconds(1);

    /** From one look for the connection pools of nodes that are gone to the next. */
    private static final Duration POOL_LOOK = Duration.ofMinutes(1);

    /** Without a connection for so long, a pool is given up; one for a node that is only quiet is made anew. */
    private static final Duration POOL_INACTIVITY = Duration.ofMinutes(5);

    /** To close them all. */
    private static final Duration PATIENCE = Duration.ofSeconds(5);

    private final GatewaySettings settings;
    private final ConnectionProvider kept;
    private final ConnectionProvider young;
    private final AddressResolverGroup<?> resolvers;

    /** One instance, because its identity is part of the key by which a pool finds connections. */
    private final ChannelPipelineConfigurer initializer;

    private volatile boolean running;

    KeptConnections(GatewaySettings settings) {
        this(
                settings,
                NameResolverProvider.builder()
                        .cacheMaxTimeToLive(Endpoint.MAX_DNS_TTL)
                        .build()
                        .newNameResolverGroup(HttpResources.get(), LoopResources.DEFAULT_NATIVE));
    }

    /** @param resolvers resolves the host names of nodes, and is closed by {@link #stop} */
    KeptConnections(GatewaySettings settings, AddressResolverGroup<?> resolvers) {
        this.resolvers = resolvers;
        this.initializer = (observer, channel, node) -> {
            KeptConnectionCodec.use(channel.pipeline(), settings.limits());
            AddressWatcher.watch(channel, node, resolvers);
        };
        Duration maxIdle = settings.upstream().maxIdle();
        this.settings = settings;
        this.kept = pool("nodes", maxIdle);
        this.young = pool("nodes-unrepeatable", maxIdle.compareTo(MOMENT) < 0 ? maxIdle : MOMENT);
    }

    private ConnectionProvider pool(String name, Duration maxIdle) {
        GatewaySettings.Upstream upstream = settings.upstream();
        return ConnectionProvider.builder(name)
                .maxConnections(upstream.maxConnections())
                .pendingAcquireMaxCount(upstream.maxWaiting())
                .pendingAcquireTimeout(upstream.maxWait())
                // The default predicate of HTTP/2 pools ignores whether a connection is persistent.
                .evictionPredicate((connection, usage) -> !connection.channel().isActive()
                        || !connection.isPersistent()
                        || usage.idleTime() >= maxIdle.toMillis())
                .evictInBackground(maxIdle)
                .disposeInactivePoolsInBackground(POOL_LOOK, POOL_INACTIVITY)
                .lifo()
                .build();
    }

    /** For requests that may be sent again. */
    HttpClient forRepeatable() {
        return keeping(kept);
    }

    /** For all others. */
    HttpClient forUnrepeatable() {
        return keeping(young);
    }

    /** Opens a connection for each request. */
    HttpClient onNewOnes() {
        return client(ConnectionProvider.newConnection());
    }

    /** Returns a client that keeps its connections in the given pool. */
    HttpClient keeping(ConnectionProvider connections) {
        return client(connections).doOnChannelInit(initializer);
    }

    /** The client's own retry would send a POST twice that a node has perhaps seen already. */
    private HttpClient client(ConnectionProvider connections) {
        DataPlaneLimits limits = settings.limits();
        int connectMillis = Math.toIntExact(settings.upstream().connectTimeout().toMillis());
        return HttpClient.create(connections)
                .disableRetry(true)
                .resolver(resolvers)
                .doOnRequest(Try::sends)
                .httpResponseDecoder(decoder -> DataPlane.sized(decoder, limits))
                .http2Settings(http2 -> http2.maxHeaderListSize(limits.headers().toBytes()))
                .option(ChannelOption.CONNECT_TIMEOUT_MILLIS, connectMillis)
                // A failed write must not close the connection before an early response has been read.
                .option(ChannelOption.AUTO_CLOSE, false)
                .option(ChannelOption.TCP_NODELAY, true);
    }

    /** Closed after the data port, whose requests use them, and before the threads that they need for it. */
    @Override
    public int getPhase() {
        return 1;
    }

    @Override
    public void start() {
        running = true;
    }

    @Override
    public void stop() {
        running = false;
        Mono.when(kept.disposeLater(), young.disposeLater()).block(PATIENCE);
        resolvers.close();
    }

    @Override
    public boolean isRunning() {
        return running;
    }
}
