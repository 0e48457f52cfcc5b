package dev.holdfast.health.probe;

import dev.holdfast.model.check.CheckType;
import dev.holdfast.model.check.HealthCheck;
import dev.holdfast.model.health.ProbeOutcome;
import dev.holdfast.model.health.ProbeResult;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.network.Endpoint;
import dev.holdfast.platform.signal.SignalSource;
import dev.holdfast.platform.store.NodeHeartbeats.Heartbeat;
import dev.holdfast.platform.tls.ClientBundles;
import io.netty.handler.codec.DecoderException;
import java.net.ConnectException;
import java.net.PortUnreachableException;
import java.net.UnknownHostException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Map;
import java.util.concurrent.TimeoutException;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import javax.net.ssl.SSLException;
import org.springframework.boot.ssl.NoSuchSslBundleException;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Scheduler;
import reactor.core.scheduler.Schedulers;
import reactor.netty.http.client.HttpClient;
import reactor.netty.resources.ConnectionProvider;
import reactor.netty.resources.LoopResources;

/** Runs checks with any {@link ProtocolProbe}. Name resolution, connecting, TLS and the response share one timeout. */
public final class NettyProber implements Prober {

    static final int HEADER_LIMIT = 16 * 1024;

    private final LongSupplier nanoClock;
    private final InstantSource clock;
    private final Scheduler timers;
    private final ProtocolProbe http;
    private final ProtocolProbe tcp;
    private final ProtocolProbe postgres;
    private final ProtocolProbe grpc;
    private final ProtocolProbe redis;
    private final ProtocolProbe dns;
    private final HeartbeatProbe heartbeat;
    private final CertificateSignals certificates;
    private final CheckTimeouts timeouts = new CheckTimeouts();

    /**
     * @param loops the event loops. Checks should start on one of them, which then owns their non-TLS connections
     * @param heartbeats supplies each node's latest heartbeat from a store that accepts new ones; may block
     */
    public NettyProber(
            LoopResources loops,
            Scheduler timers,
            LongSupplier nanoClock,
            InstantSource clock,
            Supplier<Map<NodeId, Heartbeat>> heartbeats,
            ClientBundles bundles,
            MonitorRoleSettings monitorRole) {
        this.nanoClock = nanoClock;
        this.clock = clock;
        this.timers = timers;
        HttpClient requests = HttpClient.create(ConnectionProvider.newConnection())
                .runOn(SocketConnector.sharedLoops(loops), SocketConnector.NATIVE)
                .disableRetry(true)
                .followRedirect(false)
                .resolver(names -> names.cacheMaxTimeToLive(Endpoint.MAX_DNS_TTL))
                .httpResponseDecoder(decoder -> decoder.maxHeaderSize(HEADER_LIMIT))
                .headers(headers ->
                        headers.set("User-Agent", "holdfast-health-check").set("Accept", "*/*"));
        SocketConnector connector = new SocketConnector(loops, bundles);
        this.http = new HttpProbe(connector, IdleConnections.withSystemLimit());
        this.tcp = new TcpProbe(connector);
        this.postgres = new SqlProbe(new PostgresProbe(connector), timers, monitorRole);
        this.grpc = new GrpcProbe(requests, bundles);
        this.redis = new RedisProbe(connector);
        this.dns = new DnsProbe(loops);
        this.heartbeat = new HeartbeatProbe(heartbeats, nanoClock);
        this.certificates = new CertificateSignals(clock);
    }

    /** Returns the source of the expiry times of the certificates that checks have recently seen. */
    public SignalSource certificateSignals() {
        return certificates;
    }

    /**
     * Returns the first event loop. Starting and recording checks on it avoids a thread handoff, which would cost more
     * than the check.
     */
    public static Scheduler firstEventLoop(LoopResources loops) {
        return Schedulers.fromExecutorService(
                loops.onClient(SocketConnector.NATIVE).next());
    }

    @Override
    public void recordDowntime(Duration downtime) {
        heartbeat.recordDowntime(downtime);
    }

    @Override
    public Mono<ProbeResult> probe(CheckTarget target) {
        return probe(target, false);
    }

    @Override
    public Mono<ProbeResult> probeOnNewConnection(CheckTarget target) {
        return probe(target, true);
    }

    private Mono<ProbeResult> probe(CheckTarget target, boolean newConnection) {
        HealthCheck check = target.check();
        return Mono.defer(() -> {
            long started = nanoClock.getAsLong();
            ConnectionState state = new ConnectionState(newConnection);
            Duration timeout = timeouts.get(target, started);
            return execute(target, state, started)
                    .timeout(timeout, timers)
                    .onErrorResume(failure -> Mono.just(classify(failure, timeout, state)))
                    .map(output -> {
                        Duration latency = Duration.ofNanos(nanoClock.getAsLong() - started);
                        state.certificateValidity().ifPresent(validity -> certificates.record(target, validity));
                        ProbeOutput evaluated =
                                output.outcome().isSuccess() ? applyThresholds(output, latency, check, state) : output;
                        return new ProbeResult(evaluated.outcome(), clock.instant(), latency, evaluated.detail());
                    });
        });
    }

    /** A check with an adaptive timeout continues after that timeout, because only a response shows how long it needs. */
    private Mono<ProbeOutput> execute(CheckTarget target, ConnectionState state, long started) {
        HealthCheck check = target.check();
        if (!check.hasAdaptiveTimeout()) {
            return Mono.defer(() -> probeFor(check.type()).execute(target, state));
        }
        return Mono.defer(() -> postgres.execute(target.withTimeout(check.maxTimeout()), state))
                .timeout(check.maxTimeout(), timers)
                .doOnNext(_ -> timeouts.recordResponse(target, started, nanoClock.getAsLong()))
                .cache();
    }

    @Override
    public Duration timeoutOf(CheckTarget target) {
        return timeouts.get(target, nanoClock.getAsLong());
    }

    private ProtocolProbe probeFor(CheckType type) {
        return switch (type) {
            case HTTP, HTTPS -> http;
            case TCP, TLS -> tcp;
            case POSTGRESQL -> postgres;
            case GRPC -> grpc;
            case REDIS -> redis;
            case DNS -> dns;
            case HEARTBEAT -> heartbeat;
        };
    }

    /** Degrades or fails a successful check that was slow or whose certificate expires soon. */
    private ProbeOutput applyThresholds(
            ProbeOutput success, Duration latency, HealthCheck check, ConnectionState state) {
        ProbeOutput output = check.certificate()
                .flatMap(certificate -> state.certificateValidity()
                        .map(CertificateValidity::until)
                        .map(expires -> CertificateExpiryRule.evaluate(success, certificate, expires, clock.instant())))
                .orElse(success);
        boolean slow = check.degradedAfter()
                .filter(bound -> latency.compareTo(bound) > 0)
                .isPresent();
        return slow && output.outcome().isSuccess()
                ? new ProbeOutput(
                        ProbeOutcome.DEGRADED, "%s, after %d ms".formatted(output.detail(), toPositiveMillis(latency)))
                : output;
    }

    /**
     * Matches the most specific type first, because a connect timeout is also a {@link ConnectException}. A connection
     * that is accepted and then breaks proves that the node is reachable. One that is accepted and stays silent does
     * not.
     */
    private static ProbeOutput classify(Throwable failure, Duration timeout, ConnectionState state) {
        return switch (failure) {
            case TimeoutException _
            when state.partialResponse().isPresent() ->
                ProbeOutput.unexpected("received %s, but not the expected response within %d ms"
                        .formatted(state.partialResponse().get(), toPositiveMillis(timeout)));
            case TimeoutException _, io.netty.channel.ConnectTimeoutException _ ->
                new ProbeOutput(ProbeOutcome.TIMEOUT, "no response within %d ms".formatted(toPositiveMillis(timeout)));
            case java.net.NoRouteToHostException _ -> new ProbeOutput(ProbeOutcome.UNREACHABLE, "no route to the node");
            case ConnectException _, PortUnreachableException _ ->
                new ProbeOutput(ProbeOutcome.REFUSED, "connection refused");
            case UnknownHostException _ -> new ProbeOutput(ProbeOutcome.UNREACHABLE, "the host name does not resolve");
            case SSLException _, NoSuchSslBundleException _ ->
                ProbeOutput.unexpected("TLS failed: " + failure.getMessage());
            // The decoder throws one of these two for data that is not HTTP.
            case DecoderException _, IllegalArgumentException _ ->
                ProbeOutput.unexpected("malformed response: " + failure.getMessage());
            default ->
                state.isAccepted()
                        ? ProbeOutput.unexpected("connection accepted and then broken: " + failure)
                        : new ProbeOutput(ProbeOutcome.UNREACHABLE, "connection failed: " + failure);
        };
    }

    static int toPositiveMillis(Duration timeout) {
        return Math.max(1, Math.toIntExact(timeout.toMillis()));
    }
}
