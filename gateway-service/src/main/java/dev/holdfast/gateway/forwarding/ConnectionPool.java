package dev.holdfast.gateway.forwarding;

import dev.holdfast.gateway.http.transport.AddressWatcher;
import dev.holdfast.gateway.http.workaround.NodeConnectionCodec;
import dev.holdfast.gateway.http.workaround.PoolEviction;
import dev.holdfast.gateway.settings.DataPlaneLimits;
import dev.holdfast.gateway.settings.GatewaySettings;
import dev.holdfast.model.network.Endpoint;
import io.netty.channel.ChannelOption;
import io.netty.resolver.AddressResolverGroup;
import java.time.Duration;
import org.springframework.context.SmartLifecycle;
import reactor.core.publisher.Mono;
import reactor.netty.ChannelPipelineConfigurer;
import reactor.netty.http.HttpDecoderSpec;
import reactor.netty.http.HttpResources;
import reactor.netty.http.client.HttpClient;
import reactor.netty.resources.ConnectionProvider;
import reactor.netty.resources.LoopResources;
import reactor.netty.transport.NameResolverProvider;

/**
 * Pools keep-alive connections to nodes.
 *
 * <p>A node may close an idle connection at any time. If that coincides with a new request, it is unknown whether the
 * node received the request. Retryable requests therefore use any connection. Other requests use a new or recently used
 * connection, which no node closes that soon.
 */
public final class ConnectionPool implements SmartLifecycle {

    /** Servers that support keep-alive retain idle connections for at least 2 s. */
    private static final Duration SHORT_MAX_IDLE = Duration.ofSeconds(1);

    /** Interval between checks for the pools of removed nodes. */
    private static final Duration POOL_CLEANUP_INTERVAL = Duration.ofMinutes(1);

    /** A pool without connections for this long is disposed. It is created again if the node was only idle. */
    private static final Duration POOL_INACTIVITY = Duration.ofMinutes(5);

    /** Timeout for closing all connections. */
    private static final Duration SHUTDOWN_TIMEOUT = Duration.ofSeconds(5);

    private final GatewaySettings settings;
    private final ConnectionProvider retryablePool;
    private final ConnectionProvider nonRetryablePool;
    private final AddressResolverGroup<?> resolvers;

    /** One instance, because its identity is part of the key by which a pool finds connections. */
    private final ChannelPipelineConfigurer initializer;

    private volatile boolean running;

    public ConnectionPool(GatewaySettings settings) {
        this(
                settings,
                NameResolverProvider.builder()
                        .cacheMaxTimeToLive(Endpoint.MAX_DNS_TTL)
                        .build()
                        .newNameResolverGroup(HttpResources.get(), LoopResources.DEFAULT_NATIVE));
    }

    /** @param resolvers resolves the host names of nodes, and is closed by {@link #stop} */
    public ConnectionPool(GatewaySettings settings, AddressResolverGroup<?> resolvers) {
        this.resolvers = resolvers;
        this.initializer = (observer, channel, node) -> {
            NodeConnectionCodec.install(channel.pipeline(), settings.limits());
            AddressWatcher.watch(channel, node, resolvers);
        };
        Duration maxIdle = settings.upstream().maxIdle();
        this.settings = settings;
        this.retryablePool = newPool("nodes", maxIdle);
        this.nonRetryablePool =
                newPool("nodes-non-retryable", maxIdle.compareTo(SHORT_MAX_IDLE) < 0 ? maxIdle : SHORT_MAX_IDLE);
    }

    private ConnectionProvider newPool(String name, Duration maxIdle) {
        GatewaySettings.Upstream upstream = settings.upstream();
        return ConnectionProvider.builder(name)
                .maxConnections(upstream.maxConnections())
                .pendingAcquireMaxCount(upstream.maxWaiting())
                .pendingAcquireTimeout(upstream.maxWait())
                .evictionPredicate(PoolEviction.after(maxIdle))
                .evictInBackground(maxIdle)
                .disposeInactivePoolsInBackground(POOL_CLEANUP_INTERVAL, POOL_INACTIVITY)
                .lifo()
                .build();
    }

    /** Returns the client for requests that can be retried. */
    public HttpClient retryableClient() {
        return pooledClient(retryablePool);
    }

    /** Returns the client for requests that cannot be retried. */
    public HttpClient forNonRetryable() {
        return pooledClient(nonRetryablePool);
    }

    /** Returns a client that opens a connection for each request. */
    HttpClient unpooledClient() {
        return newClient(ConnectionProvider.newConnection())
                .doOnChannelInit((observer, channel, node) ->
                        NodeConnectionCodec.install(channel.pipeline(), settings.limits()));
    }

    /** Returns a client that keeps its connections in the given pool. */
    HttpClient pooledClient(ConnectionProvider connections) {
        return newClient(connections).doOnChannelInit(initializer);
    }

    /** Disables the client's built-in retry, which could resend a POST that the node has already received. */
    private HttpClient newClient(ConnectionProvider connections) {
        DataPlaneLimits limits = settings.limits();
        int connectMillis = Math.toIntExact(settings.upstream().connectTimeout().toMillis());
        return HttpClient.create(connections)
                .disableRetry(true)
                .resolver(resolvers)
                .doOnRequest(Attempt::onRequest)
                .httpResponseDecoder(decoder -> withSizeLimits(decoder, limits))
                .http2Settings(http2 -> http2.maxHeaderListSize(limits.headers().toBytes()))
                .option(ChannelOption.CONNECT_TIMEOUT_MILLIS, connectMillis)
                // A failed write must not close the connection before an early response has been read.
                .option(ChannelOption.AUTO_CLOSE, false)
                .option(ChannelOption.TCP_NODELAY, true);
    }

    /** Stops after the data port, whose requests use the connections, and before the event loops. */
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
        Mono.when(retryablePool.disposeLater(), nonRetryablePool.disposeLater()).block(SHUTDOWN_TIMEOUT);
        resolvers.close();
    }

    @Override
    public boolean isRunning() {
        return running;
    }

    public static <T extends HttpDecoderSpec<T>> T withSizeLimits(T decoder, DataPlaneLimits limits) {
        return decoder.maxInitialLineLength((int) limits.requestLine().toBytes())
                .maxHeaderSize((int) limits.headers().toBytes());
    }
}
