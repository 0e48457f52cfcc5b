package dev.holdfast.gateway.tcp;

import dev.holdfast.api.feed.RoutingState;
import dev.holdfast.gateway.http.tls.InternalClients;
import dev.holdfast.gateway.tcp.TcpListener.ListenerContext;
import dev.holdfast.gateway.tcp.route.ListenerId;
import dev.holdfast.gateway.tcp.route.ListenerPlan;
import dev.holdfast.gateway.tcp.route.ListenerPlan.UnservedListener;
import dev.holdfast.gateway.tcp.route.TcpRoute;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.network.Endpoint;
import dev.holdfast.model.policy.Listeners;
import dev.holdfast.platform.client.Credentials;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.ChannelOption;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.UnaryOperator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.netty.http.client.HttpClient;
import reactor.netty.resources.ConnectionProvider;
import reactor.netty.resources.LoopResources;
import reactor.netty.transport.NameResolverProvider;

/**
 * Runs the TCP listeners of all clusters. It needs only the last known routing state and the nodes, so it keeps working
 * while the store and the control services are down. Thread-safe.
 */
public final class TcpProxy implements Consumer<RoutingState>, AutoCloseable {

    private static final Logger log = LoggerFactory.getLogger(TcpProxy.class);

    /** The interval between agent probes. A lagging standby can receive new connections for this long. */
    private static final Duration PROBE_INTERVAL = Duration.ofSeconds(1);

    /** The timeout of a DNS query. */
    private static final Duration DNS_TIMEOUT = Duration.ofSeconds(1);

    /** The length of the accept queue, set to the kernel maximum. */
    private static final int BACKLOG = 4096;

    /** Closing is normally immediate. This bounds the wait for a stuck thread. */
    private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(5);

    /** Each agent is normally probed by one request at a time. */
    private static final int CONNECTIONS_PER_AGENT = 2;

    private final Set<Integer> reservedPorts;
    private final MeterRegistry meters;
    private final ListenerContext listenerContext;
    private final RelayThreads threads = RelayThreads.start();
    /** Used for DNS resolution and agent probes. */
    private final LoopResources loops = LoopResources.create("tcp-agents", 1, true);

    private final ConnectionProvider agents;
    private final LagProbe lagProbe;
    private final ServerSocketManager serverSocketManager;
    private final NodeConnectionCounter counter = new NodeConnectionCounter();
    private final Map<ClusterId, ClusterListeners> clusters = new HashMap<>();
    private List<UnservedListener> portConflicts = List.of();
    private boolean stopped;

    /**
     * @param reservedPorts ports that the gateway uses itself and that listeners cannot use
     * @param onConnectFailure called for each node that could not be connected to
     */
    public TcpProxy(
            TcpSettings settings,
            Credentials credentials,
            Set<Integer> reservedPorts,
            MeterRegistry meters,
            Consumer<NodeId> onConnectFailure,
            LongSupplier nanoClock) {
        this(settings, credentials, reservedPorts, meters, onConnectFailure, nanoClock, UnaryOperator.identity());
    }

    /** @param connectorDecorator wraps or replaces the default TCP connector */
    TcpProxy(
            TcpSettings settings,
            Credentials credentials,
            Set<Integer> reservedPorts,
            MeterRegistry meters,
            Consumer<NodeId> onConnectFailure,
            LongSupplier nanoClock,
            UnaryOperator<NodeConnector> connectorDecorator) {
        this.reservedPorts = Set.copyOf(reservedPorts);
        this.meters = meters;
        this.agents = ConnectionProvider.builder("agents")
                .maxConnections(CONNECTIONS_PER_AGENT)
                .pendingAcquireTimeout(HttpLagProbe.TIMEOUT)
                .maxIdleTime(Duration.ofSeconds(4))
                .build();
        HttpClient http = InternalClients.configure(HttpClient.create(agents).runOn(loops), credentials);
        this.lagProbe = new HttpLagProbe(http, credentials);
        this.listenerContext = new ListenerContext(
                connectorDecorator.apply(newConnector()),
                onConnectFailure,
                counter,
                new HttpPrimaryProbe(http, credentials),
                threads.group(),
                nanoClock);
        this.serverSocketManager = new ServerSocketManager(
                serverBootstrap(),
                port -> settings.address().isEmpty()
                        ? new InetSocketAddress(port)
                        : new InetSocketAddress(settings.address(), port),
                settings.proxyProtocol());
        Gauge.builder("holdfast.gateway.tcp.unserved", () -> unservedListeners().size())
                .description("Declared listeners that are not open")
                .register(meters);
        var _ = threads.group()
                .scheduleAtFixedRate(
                        this::probeAgents, PROBE_INTERVAL.toMillis(), PROBE_INTERVAL.toMillis(), TimeUnit.MILLISECONDS);
    }

    private NodeConnector newConnector() {
        return new NettyConnector(
                threads.client(),
                NameResolverProvider.builder()
                        .queryTimeout(DNS_TIMEOUT)
                        .cacheMaxTimeToLive(Endpoint.MAX_DNS_TTL)
                        .build()
                        .newNameResolverGroup(loops, LoopResources.DEFAULT_NATIVE));
    }

    private ServerBootstrap serverBootstrap() {
        return new ServerBootstrap()
                .group(threads.group())
                .channel(threads.server())
                .option(ChannelOption.SO_REUSEADDR, true)
                .option(ChannelOption.SO_BACKLOG, BACKLOG)
                .childOption(ChannelOption.AUTO_READ, false)
                .childOption(ChannelOption.ALLOW_HALF_CLOSURE, true)
                .childOption(ChannelOption.TCP_NODELAY, true)
                .childOption(ChannelOption.SO_KEEPALIVE, true)
                .childOption(ChannelOption.WRITE_BUFFER_WATER_MARK, RelayHandler.WRITE_WATER_MARK)
                .childOption(ChannelOption.RECVBUF_ALLOCATOR, RelayHandler.READ_ALLOCATOR);
    }

    /** Applies a new routing state. Does not block: other threads open ports and close connections. */
    @Override
    public synchronized void accept(RoutingState state) {
        if (stopped) {
            return;
        }
        ListenerPlan plan = ListenerPlan.of(state, reservedPorts);
        logPortConflicts(plan.unserved());
        clusters.entrySet().removeIf(entry -> {
            boolean removed = !state.clusters().containsKey(entry.getKey());
            if (removed) {
                entry.getValue().close();
            }
            return removed;
        });
        state.clusters().forEach((id, snapshot) -> {
            // A cluster that no longer declares listeners is still updated, to close its connections and retain its
            // epoch.
            if (clusters.containsKey(id)
                    || !ListenerPlan.declaredListeners(snapshot).equals(Listeners.NONE)) {
                clusters.computeIfAbsent(id, key -> new ClusterListeners(snapshot))
                        .update(
                                snapshot,
                                ListenerPlan.servingCluster(snapshot, state).orElse(snapshot),
                                listenerContext.clock().getAsLong(),
                                this::listener);
            }
        });
        Map<Integer, TcpListener> desired = new HashMap<>();
        plan.ports().forEach((port, id) -> listener(id).ifPresent(listener -> desired.put(port, listener)));
        serverSocketManager.reconcile(desired);
        probeStandbys();
    }

    private TcpListener listener(ListenerId id, ConnectionCounter connectionCounter, TcpRoute route, Listeners limits) {
        return new TcpListener(id, connectionCounter, listenerContext, new ListenerMeters(id, meters), route, limits);
    }

    private Optional<TcpListener> listener(ListenerId id) {
        return Optional.ofNullable(clusters.get(id.cluster())).flatMap(cluster -> cluster.listener(id.kind()));
    }

    private void logPortConflicts(List<UnservedListener> now) {
        now.stream()
                .filter(conflict -> !portConflicts.contains(conflict))
                .forEach(conflict -> log.error(
                        "Cannot open the {} on port {}: {}", conflict.listener(), conflict.port(), conflict.reason()));
        portConflicts = now;
    }

    private synchronized void probeAgents() {
        probeStandbys();
        if (!stopped) {
            long now = listenerContext.clock().getAsLong();
            clusters.values().forEach(cluster -> cluster.expireHold(now));
            clusters.values().forEach(ClusterListeners::probePrimary);
        }
    }

    private synchronized void probeStandbys() {
        if (!stopped) {
            clusters.forEach((id, cluster) ->
                    cluster.probeStandbys(lagProbe, query -> within -> onLagResult(id, query, within)));
        }
    }

    private synchronized void onLagResult(ClusterId id, ClusterListeners.LagQuery query, boolean within) {
        ClusterListeners cluster = clusters.get(id);
        if (cluster != null && !stopped) {
            cluster.onLagResult(query, within);
        }
    }

    /**
     * Returns the number of established and pending connections to the node. It only decreases once a state that takes
     * the node out of service has been applied. Does not block.
     */
    public int connectionsTo(NodeId node) {
        return counter.countFor(node);
    }

    /** Returns the declared listeners that are not open, with the reasons. */
    public List<UnservedListener> unservedListeners() {
        List<UnservedListener> result = new ArrayList<>(serverSocketManager.failedListeners());
        synchronized (this) {
            result.addAll(portConflicts);
        }
        return result;
    }

    /** Closes the ports permanently. Existing connections continue. */
    public synchronized void stopAccepting() {
        stopped = true;
        serverSocketManager.reconcile(Map.of());
    }

    /** Stops accepting, and closes every connection. */
    @Override
    public void close() {
        stopAccepting();
        synchronized (this) {
            clusters.values().forEach(ClusterListeners::close);
            clusters.clear();
        }
        agents.dispose();
        threads.group()
                .shutdownGracefully(0, CLOSE_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
                .awaitUninterruptibly(CLOSE_TIMEOUT.multipliedBy(2).toMillis());
        loops.disposeLater(Duration.ZERO, CLOSE_TIMEOUT).block(CLOSE_TIMEOUT.multipliedBy(2));
    }
}
