package dev.holdfast.health.probe;

import dev.holdfast.model.health.ProbeOutcome;
import dev.holdfast.model.health.ProbeResult;
import dev.holdfast.platform.store.NodeHeartbeats.Beat;
import dev.holdfast.model.topology.CheckType;
import dev.holdfast.model.topology.Endpoint;
import dev.holdfast.model.topology.HealthCheck;
import dev.holdfast.model.topology.NodeId;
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
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Scheduler;
import reactor.core.scheduler.Schedulers;
import reactor.netty.http.client.HttpClient;
import reactor.netty.resources.ConnectionProvider;
import reactor.netty.resources.LoopResources;

/** Checks by any {@link Protocol}. Name resolution, connecting, TLS and the answer share one timeout. */
public final class NettyProber implements Prober {

    static final int HEADER_LIMIT = 16 * 1024;

    private final LongSupplier nanoClock;
    private final InstantSource clock;
    private final Scheduler timers;
    private final Protocol http;
    private final Protocol talk;
    private final Protocol postgres;
    private final Protocol grpc;
    private final Protocol redis;
    private final Protocol dns;
    private final Protocol heartbeat;

    /**
     * @param loops on one of which checks had better begin: connections without TLS then belong to it
     * @param heartbeats the last one of each node, from a store that takes new ones; may block
     */
    public NettyProber(
            LoopResources loops,
            Scheduler timers,
            LongSupplier nanoClock,
            InstantSource clock,
            Supplier<Map<NodeId, Beat>> heartbeats) {
        this.nanoClock = nanoClock;
        this.clock = clock;
        this.timers = timers;
        HttpClient requests = HttpClient.create(ConnectionProvider.newConnection())
                .runOn(Sockets.shared(loops), Sockets.NATIVE)
                .disableRetry(true)
                .followRedirect(false)
                .resolver(names -> names.cacheMaxTimeToLive(Endpoint.MAX_DNS_TTL))
                .httpResponseDecoder(decoder -> decoder.maxHeaderSize(HEADER_LIMIT))
                .headers(headers ->
                        headers.set("User-Agent", "holdfast-health-check").set("Accept", "*/*"));
        Sockets sockets = new Sockets(loops);
        this.http = new HttpProtocol(sockets, IdleConversations.asManyAsAllowed());
        this.talk = new TalkProtocol(sockets);
        this.postgres = new SqlProtocol(new PostgresProtocol(sockets), timers);
        this.grpc = new GrpcProtocol(requests);
        this.redis = new RedisProtocol(sockets);
        this.dns = new DnsProtocol(loops);
        this.heartbeat = new HeartbeatProtocol(heartbeats, nanoClock);
    }

    /** The first of these threads. What begins and counts checks there hands nothing over to another, which would cost more than a check. */
    public static Scheduler firstOf(LoopResources loops) {
        return Schedulers.fromExecutorService(loops.onClient(Sockets.NATIVE).next());
    }

    @Override
    public Mono<ProbeResult> probe(CheckTarget target) {
        return probe(target, false);
    }

    @Override
    public Mono<ProbeResult> probeAnew(CheckTarget target) {
        return probe(target, true);
    }

    private Mono<ProbeResult> probe(CheckTarget target, boolean anew) {
        HealthCheck check = target.check();
        return Mono.defer(() -> {
            long started = nanoClock.getAsLong();
            Line line = new Line(anew);
            return protocol(check.type())
                    .ask(target, line)
                    .timeout(check.timeout(), timers)
                    .onErrorResume(failure -> Mono.just(classify(failure, check, line)))
                    .map(seen -> {
                        Duration latency = Duration.ofNanos(nanoClock.getAsLong() - started);
                        Seen judged = seen.outcome().isSuccess() ? judge(seen, latency, check, line) : seen;
                        return new ProbeResult(judged.outcome(), clock.instant(), latency, judged.detail());
                    });
        });
    }

    private Protocol protocol(CheckType type) {
        return switch (type) {
            case HTTP, HTTPS -> http;
            case TCP, TLS -> talk;
            case POSTGRESQL -> postgres;
            case GRPC -> grpc;
            case REDIS -> redis;
            case DNS -> dns;
            case HEARTBEAT -> heartbeat;
        };
    }

    /** A good answer may have come too late, or with a certificate that expires soon. */
    private Seen judge(Seen success, Duration latency, HealthCheck check, Line line) {
        Seen seen = check.certificate()
                .flatMap(certificate -> line.certificateExpires()
                        .map(expires -> Certificates.judge(success, certificate, expires, clock.instant())))
                .orElse(success);
        boolean slow = check.degradedAfter()
                .filter(bound -> latency.compareTo(bound) > 0)
                .isPresent();
        return slow && seen.outcome().isSuccess()
                ? new Seen(ProbeOutcome.DEGRADED, "%s, after %d ms".formatted(seen.detail(), millis(latency)))
                : seen;
    }

    /**
     * By type, most special first: a connect timeout is a {@link ConnectException} too. A node that has accepted the
     * connection and then lets it break has proven the path; one that then says nothing has not.
     */
    private static Seen classify(Throwable failure, HealthCheck check, Line line) {
        return switch (failure) {
            case TimeoutException _
            when line.heard().isPresent() ->
                Seen.unexpected("answered %s, and nothing that is expected within %d ms"
                        .formatted(line.heard().get(), millis(check.timeout())));
            case TimeoutException _, io.netty.channel.ConnectTimeoutException _ ->
                new Seen(ProbeOutcome.TIMEOUT, "no answer within %d ms".formatted(millis(check.timeout())));
            case java.net.NoRouteToHostException _ -> new Seen(ProbeOutcome.UNREACHABLE, "no route to the node");
            case ConnectException _, PortUnreachableException _ -> new Seen(ProbeOutcome.REFUSED, "connection refused");
            case UnknownHostException _ -> new Seen(ProbeOutcome.UNREACHABLE, "the host name doesn't resolve");
            case SSLException tls -> new Seen(ProbeOutcome.UNEXPECTED_ANSWER, "TLS failed: " + tls.getMessage());
            // What the decoder throws at bytes that are not HTTP is one or the other.
            case DecoderException answer ->
                new Seen(ProbeOutcome.UNEXPECTED_ANSWER, "not understood: " + answer.getMessage());
            case IllegalArgumentException answer ->
                new Seen(ProbeOutcome.UNEXPECTED_ANSWER, "not understood: " + answer.getMessage());
            default ->
                line.accepted()
                        ? new Seen(
                                ProbeOutcome.UNEXPECTED_ANSWER, "accepted, and then the connection broke: " + failure)
                        : new Seen(ProbeOutcome.UNREACHABLE, "no connection: " + failure);
        };
    }

    static int millis(Duration timeout) {
        return Math.max(1, Math.toIntExact(timeout.toMillis()));
    }
}
