package dev.holdfast.gateway.forwarding;

import dev.holdfast.api.feed.HttpRouting;
import dev.holdfast.api.problem.ProblemException;
import dev.holdfast.gateway.balancing.AttemptedNodes;
import dev.holdfast.gateway.balancing.NodeRequest;
import dev.holdfast.gateway.balancing.activity.RequestOutcomes;
import dev.holdfast.gateway.balancing.ejection.StallDetector;
import dev.holdfast.gateway.balancing.retry.AttemptFailure;
import dev.holdfast.gateway.balancing.retry.RetryRules;
import dev.holdfast.gateway.client.ClientAddress;
import dev.holdfast.gateway.forwarding.AttemptRecorder.DeferredFailure;
import dev.holdfast.gateway.http.GrpcTimeout;
import dev.holdfast.gateway.http.RequestBody;
import dev.holdfast.gateway.http.accesslog.AccessLogEntry;
import dev.holdfast.gateway.http.stage.Subrequest;
import dev.holdfast.gateway.http.transport.NodeConnection;
import dev.holdfast.gateway.http.transport.ReadTimeout;
import dev.holdfast.gateway.http.transport.ReadTimeoutConnection;
import dev.holdfast.gateway.routing.RouteMatch;
import dev.holdfast.gateway.routing.RoutedCluster;
import dev.holdfast.gateway.settings.DataPlaneLimits;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.traffic.Balancing;
import dev.holdfast.model.traffic.BalancingPolicy;
import dev.holdfast.model.traffic.NodeProtocol;
import dev.holdfast.model.traffic.RegionPolicy;
import dev.holdfast.model.traffic.RegionPreference;
import dev.holdfast.model.traffic.Retries;
import dev.holdfast.model.traffic.Route;
import io.netty.channel.Channel;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.util.concurrent.GlobalEventExecutor;
import java.net.InetAddress;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.core.io.buffer.DataBuffer;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpMethod;
import org.springframework.http.server.reactive.ServerHttpRequest;
import org.springframework.http.server.reactive.ServerHttpRequestDecorator;
import org.springframework.util.unit.DataSize;
import org.springframework.web.server.ServerWebExchange;
import reactor.core.Disposable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.netty.Connection;
import reactor.netty.http.server.HttpServerRequest;

/** A client's request across all its attempts. Thread-safe, because hedged attempts run concurrently. */
public final class ForwardedRequest {

    /** Methods whose bodies the HTTP client buffers completely before it sends them. */
    private static final Set<HttpMethod> BUFFERED_METHODS = Set.of(HttpMethod.GET, HttpMethod.HEAD, HttpMethod.DELETE);

    /** Protocols whose requests would bypass routing inside a tunnel. */
    private static final Pattern HTTP_UPGRADES =
            Pattern.compile("(^|[ \t,])(h2|h3|http/|tls/)", Pattern.CASE_INSENSITIVE);

    private final ServerWebExchange exchange;
    private final @Nullable Subrequest subrequest;
    private final RouteMatch match;
    private final ClusterForwardingState forwardingState;
    private final StallDetector stallDetector;
    private final DataPlaneLimits limits;
    private final LongSupplier nanoClock;
    private final long startedAt;
    private final RequestBody body;
    private final boolean idempotent;
    private final boolean safe;
    private final boolean hasBody;
    private final long maxBody;
    private final boolean upgrade;
    private final Channel channel;

    private final ScheduledExecutorService executor;

    private final @Nullable PrivateConnections privateConnections;

    /** The client's gRPC deadline, at most the stream idle timeout; zero if there is none. */
    private final Duration grpcTimeout;

    /** Failures that the request itself may have caused, and that have not been recorded for ejection yet. */
    private List<DeferredFailure> deferredFailures = List.of();

    private volatile AttemptedNodes attemptedNodes = AttemptedNodes.NONE;
    private volatile @Nullable Attempt currentAttempt;
    private volatile boolean responded;
    private volatile long latencyNanos;
    private volatile boolean rejected;
    private volatile boolean hedged;

    ForwardedRequest(
            ServerWebExchange exchange,
            RouteMatch match,
            ClusterForwardingState forwardingState,
            DataPlaneLimits limits,
            LongSupplier nanoClock) {
        this.exchange = exchange;
        this.subrequest = Subrequest.of(exchange);
        this.match = match;
        this.forwardingState = forwardingState;
        this.limits = limits;
        this.nanoClock = nanoClock;
        this.startedAt = nanoClock.getAsLong();
        this.stallDetector = forwardingState.stallDetector(match.route().nodes(), startedAt);
        ServerHttpRequest request = exchange.getRequest();
        HttpHeaders headers = request.getHeaders();
        this.idempotent = RetryRules.isIdempotent(request.getMethod().name());
        this.safe = RetryRules.isSafe(request.getMethod().name());
        this.hasBody = headers.containsHeader(HttpHeaders.TRANSFER_ENCODING) || headers.getContentLength() > 0;
        this.maxBody = maxBodyBytes(request.getMethod());
        this.body = new RequestBody(request, maxBody, nanoClock);
        HttpServerRequest received = ServerHttpRequestDecorator.getNativeRequest(request);
        this.channel = channel(received);
        // A mirrored or revalidating request may outlive the client's connection.
        this.executor = channel.isRegistered() ? channel.eventLoop() : GlobalEventExecutor.INSTANCE;
        this.upgrade = subrequest == null && !hasBody && isUpgrade(received.version(), headers);
        this.privateConnections = PrivateConnections.of(channel, headers);
        Duration deadline = GrpcTimeout.parse(protocol().isHttp2() ? headers.getFirst(GrpcTimeout.HEADER) : null);
        this.grpcTimeout = deadline.compareTo(limits.streamIdleTimeout()) < 0 ? deadline : limits.streamIdleTimeout();
    }

    private static Channel channel(HttpServerRequest request) {
        AtomicReference<Channel> found = new AtomicReference<>();
        request.withConnection(client -> found.set(client.channel()));
        return Objects.requireNonNull(found.get());
    }

    private static boolean isUpgrade(HttpVersion version, HttpHeaders headers) {
        String protocols = headers.getUpgrade();
        return protocols != null
                && version.equals(HttpVersion.HTTP_1_1)
                && headers.getConnection().stream().anyMatch(HttpHeaders.UPGRADE::equalsIgnoreCase)
                && !HTTP_UPGRADES.matcher(protocols).find();
    }

    /** Returns the client's connection, or its HTTP/2 stream. */
    Channel channel() {
        return channel;
    }

    /** Returns null if the request may use shared connections. */
    @Nullable
    PrivateConnections privateConnections() {
        return privateConnections;
    }

    /** Keeps the later requests of a connection-authenticated client on the node that served this one. */
    void bindPrivateConnection(Attempt served) {
        if (privateConnections != null) {
            privateConnections.bind(cluster().id(), served.target().id());
        }
    }

    /** Returns whether the client waits for 100 Continue, and the headers can be sent ahead of the body. */
    boolean expectsContinue() {
        ServerHttpRequest request = exchange.getRequest();
        return subrequest == null
                && !BUFFERED_METHODS.contains(request.getMethod())
                && "100-continue".equalsIgnoreCase(request.getHeaders().getFirst(HttpHeaders.EXPECT));
    }

    /** Returns whether a client is waiting for the response. */
    boolean isAwaited() {
        return subrequest == null || subrequest.isAwaited();
    }

    synchronized void deferFailure(DeferredFailure failure) {
        deferredFailures =
                Stream.concat(deferredFailures.stream(), Stream.of(failure)).toList();
    }

    /** Removes and returns the failures given to {@link #deferFailure}. */
    synchronized List<DeferredFailure> takeDeferredFailures() {
        List<DeferredFailure> taken = deferredFailures;
        deferredFailures = List.of();
        return taken;
    }

    /** Returns the maximum body size in bytes. */
    private long maxBodyBytes(HttpMethod method) {
        DataSize gatewayLimit = limits.body();
        long max =
                settings().limits().bodySize().orElse(gatewayLimit == null ? Long.MAX_VALUE : gatewayLimit.toBytes());
        return BUFFERED_METHODS.contains(method)
                ? Math.min(max, limits.maxBufferedBody().toBytes())
                : max;
    }

    ServerWebExchange exchange() {
        return exchange;
    }

    /** Returns the cluster as it was when the request arrived. Its settings apply to the whole request. */
    RoutedCluster cluster() {
        return match.cluster();
    }

    HttpRouting settings() {
        return cluster().settings();
    }

    /** Returns the protocol of the cluster's nodes. */
    NodeProtocol protocol() {
        return settings().protocol();
    }

    /** Returns the matched route, as it was when the request arrived. */
    Route route() {
        return match.route();
    }

    ClusterForwardingState forwardingState() {
        return forwardingState;
    }

    Retries retries() {
        return match.retries();
    }

    boolean hasPreparedHeaders() {
        return match.headersPrepared();
    }

    long startedAt() {
        return startedAt;
    }

    /** Returns whether a client sees the outcome of this request. */
    boolean isForClient() {
        return subrequest == null || subrequest.isForClient();
    }

    /** Returns whether the response is streamed directly to a client, rather than through a subrequest. */
    boolean isMainRequest() {
        return subrequest == null;
    }

    /** Modifies the response headers for this client only, without affecting a cached copy of the response. */
    void modifyClientHeaders(Consumer<HttpHeaders> change) {
        if (subrequest == null) {
            change.accept(exchange.getResponse().getHeaders());
        } else {
            subrequest.modifyClientHeaders(change);
        }
    }

    boolean isMirrored() {
        return subrequest != null && subrequest.isMirrored();
    }

    private int maxAttempts() {
        return isMirrored() ? 1 : retries().maxAttempts();
    }

    /** Returns whether the request upgrades the connection to another protocol, such as WebSocket. */
    boolean isUpgrade() {
        return upgrade;
    }

    boolean hasBody() {
        return hasBody;
    }

    /** Returns the request body. Only one attempt can send it. */
    Flux<DataBuffer> consumeBody() {
        return body.consume().doOnComplete(this::recordBodySent);
    }

    /** Returns the error that the client caused, or null if there is none so far. */
    @Nullable
    ProblemException clientError() {
        boolean declaredTooLarge = hasBody && exchange.getRequest().getHeaders().getContentLength() > maxBody;
        return declaredTooLarge ? RequestBody.tooLargeProblem(maxBody) : body.clientError();
    }

    /** Returns the consistent hashing key, or 0 if the cluster uses another policy. */
    private long affinityKey() {
        Balancing balancing = settings().balancing();
        return balancing.policy() == BalancingPolicy.CONSISTENT_HASH
                ? AffinityKey.of(exchange.getRequest(), balancing.hashKey())
                : 0;
    }

    /** Returns the criteria for selecting the next node. */
    NodeRequest nodeRequest() {
        return nodeRequest(null);
    }

    /**
     * Like {@link #nodeRequest()}, but lets a first attempt that could be moved test a node, and sends a further attempt to a
     * node that is known to serve.
     */
    NodeRequest nodeRequestOrTrial() {
        if (!attemptedNodes.targets().isEmpty()) {
            return nodeRequest(stallDetector.findServingNode(startedAt, hedged));
        }
        boolean canTest = stallDetector.hasTrial()
                && safe
                && canHedge()
                && !isLongPoll()
                && privateConnections == null
                && clientKey() == 0;
        return nodeRequest(canTest ? stallDetector.takeTrial() : null);
    }

    private NodeRequest nodeRequest(@Nullable NodeId trial) {
        NodeId bound = privateConnections == null
                ? null
                : privateConnections.boundNode(cluster().id());
        String session = SessionCookie.readToken(this);
        return new NodeRequest(
                affinityKey(), attemptedNodes, route().nodes(), session, isRetryable(), clientAddress(), bound, trial);
    }

    /** Tells apart the clients of requests that are pinned to a node. Returns 0 for other requests. */
    private long clientKey() {
        // The session token names only the node.
        return SessionCookie.readToken(this) == null
                ? affinityKey()
                : 1L | Objects.hash(ClientAddress.of(exchange.getRequest()), cookies());
    }

    private List<String> cookies() {
        return exchange.getRequest().getHeaders().getOrEmpty(HttpHeaders.COOKIE);
    }

    StallDetector stallDetector() {
        return stallDetector;
    }

    boolean isLongPoll() {
        return route().longPolling().orElse(false);
    }

    /** Returns whether a global gateway has forwarded the request, and so counts its outcome too. */
    boolean isRelayed() {
        return RequestOutcomes.isRelayed(exchange.getRequest().getHeaders());
    }

    /** Returns the client's address, or null if region selection does not depend on it. */
    private @Nullable InetAddress clientAddress() {
        Optional<RegionPreference> regions = settings().balancing().regions();
        boolean geographic = regions.isPresent() && regions.get().policy() == RegionPolicy.GEOGRAPHIC;
        return geographic ? ClientAddress.of(exchange.getRequest()) : null;
    }

    AttemptedNodes attemptedNodes() {
        return attemptedNodes;
    }

    /** Returns the attempt that provides the response, or else the in-flight attempt. */
    @Nullable
    Attempt currentAttempt() {
        return currentAttempt;
    }

    synchronized void recordAttempt(Attempt attempt) {
        if (!responded) {
            currentAttempt = attempt;
        }
        attemptedNodes = attemptedNodes.with(attempt.target());
        logAttempt(attempt);
        if (!hasBody) {
            recordSent(attempt);
        }
    }

    private synchronized void recordBodySent() {
        if (!responded && currentAttempt != null) {
            recordSent(currentAttempt);
        }
    }

    /** Records that the node has the whole request, and so owes a response. */
    private void recordSent(Attempt attempt) {
        if (!isLongPoll()) {
            long sentAt = nodeWaitStart(attempt);
            attempt.nodeStats().markSent(sentAt);
            stallDetector.recordSent(attempt.target().id(), clientKey(), sentAt);
            if (hedged) {
                stallDetector.recordMoved(attempt.target().id());
            }
        }
    }

    /** Exempts an attempt from the limit, because its node has stalled or is down. Idempotent. */
    synchronized void discount(Attempt attempt) {
        if (attempt.tryMarkDiscounted()) {
            attemptedNodes = attemptedNodes.discounted();
        }
    }

    /** Counts an attempt in the access log, or its repetition on a new connection. */
    void logAttempt(Attempt attempt) {
        AccessLogEntry entry = AccessLogEntry.of(exchange);
        if (entry != null) {
            entry.recordAttempt(attempt.target().id());
        }
    }

    /** Selects the attempt whose response the client receives. */
    synchronized void selectResponse(Attempt attempt) {
        currentAttempt = attempt;
        long waitStart = waitStart();
        latencyNanos = nanoClock.getAsLong() - waitStart;
        responded = true;
        AccessLogEntry entry = AccessLogEntry.of(exchange);
        if (entry != null) {
            entry.recordNodeResponse(attempt.target().id(), nanoClock.getAsLong() - attempt.startedAt());
        }
    }

    /** Returns how long the client waited for the selected response, excluding the time to upload its body. */
    long latencyNanos() {
        return latencyNanos;
    }

    /** Returns the reading of the gateway's monotonic clock, in nanoseconds. */
    long nanoTime() {
        return nanoClock.getAsLong();
    }

    /** Records that the request was rejected by a limit. */
    void markRejected() {
        rejected = true;
    }

    boolean isRejected() {
        return rejected;
    }

    boolean hasResponse() {
        return responded;
    }

    /** Returns whether the retry rules, the attempt limit and the remaining nodes allow a retry. Ignores the budget. */
    boolean canRetry(AttemptFailure failure) {
        return maxAttempts() > 1
                && attemptedNodes.counted() < maxAttempts()
                && RetryRules.canRetry(failure, idempotent, body.isConsumed())
                && !((failure.isSlow() || failure == AttemptFailure.FAILURE_STATUS) && isOnSessionNode())
                && forwardingState.balancer().hasUntried(nodeRequest());
    }

    /** Returns whether to use another node instead of reconnecting, after a node has closed a pooled connection. */
    boolean shouldRetryOnAnotherNode(AttemptFailure failure) {
        return canRetry(failure) && !isOnSessionNode();
    }

    /** Returns whether the current node holds the session and is available. Losing a session is worse than waiting. */
    private boolean isOnSessionNode() {
        Attempt attempt = currentAttempt;
        return attempt != null && forwardingState.balancer().isPinnedTo(nodeRequest(), attempt.target());
    }

    /** Returns whether the request can be sent again after any failure, without losing or duplicating an effect. */
    boolean isRetryable() {
        return idempotent && !hasBody && maxAttempts() > 1;
    }

    /** Returns whether the body is unread, so that a request that did not reach the node can be sent again. */
    boolean isBodyUnread() {
        return !body.isConsumed();
    }

    /** Returns whether the request may be sent to another node while it is still waiting for the first. */
    boolean canHedge() {
        return isRetryable() && retries().hedge() && isAwaited();
    }

    /** Returns whether the method is read-only. */
    boolean isSafe() {
        return safe;
    }

    /**
     * Returns whether another node would probably respond sooner than one that has failed a probe. A server that handles
     * one request at a time fails the probe whenever it is busy.
     */
    boolean expectsFasterNode(long waitedNanos) {
        return forwardingState.hedgeDelayEstimator().isUnusual(waitedNanos)
                && forwardingState.balancer().hasUntriedResponding(nodeRequest());
    }

    void markHedged() {
        hedged = true;
    }

    boolean isHedged() {
        return hedged;
    }

    /** Returns how long a node may be unresponsive before it is probed. */
    Duration hedgeDelay() {
        return forwardingState.hedgeDelayEstimator().hedgeDelay(retries().slowResponseTime());
    }

    /** Returns the mean response time of the cluster, but at most the time after which a response is slow. */
    Duration meanLatency() {
        return forwardingState.hedgeDelayEstimator().meanLatency(retries().slowResponseTime());
    }

    /** Applies the stream idle timeout of the route or cluster to the connection that carries the response. */
    Connection withReadTimeout(NodeConnection connection) {
        Optional<Duration> timeout = route().streamIdleTimeout().or(settings().limits()::streamIdleTimeout);
        return timeout.isEmpty()
                ? connection
                : new ReadTimeoutConnection(connection, new ReadTimeout(timeout.get(), this::schedule, nanoClock));
    }

    /** Schedules a cancelable task on the event loop of the client's connection. */
    Disposable schedule(Runnable task, Duration delay) {
        Future<?> scheduled = executor.schedule(task, delay.toNanos(), TimeUnit.NANOSECONDS);
        return () -> scheduled.cancel(false);
    }

    /** Completes after the delay, on the event loop of the client's connection. */
    Mono<Void> delay(Duration delay) {
        return Mono.create(sink -> sink.onCancel(schedule(sink::success, delay)));
    }

    /** Returns whether the wait for the node or the client has timed out. Records a client error in the latter case. */
    boolean checkTimedOut(long now) {
        if (now - waitStart() < currentTimeout().toNanos()) {
            return false;
        }
        if (body.isWaitingForClient()) {
            body.markClientTimedOut();
        }
        return true;
    }

    /** Returns the delay until the attempt is next checked for a timeout. */
    Duration nextTimeoutCheck(long now) {
        Duration remaining = currentTimeout().minusNanos(now - waitStart());
        Duration step =
                hasBody ? limits.bodyIdleTimeout() : retries().perTryTimeout().orElse(remaining);
        return (hasBody || isRetryable()) && step.compareTo(remaining) < 0 ? step : remaining;
    }

    /** Returns the time since which the attempt's node could have responded or read more of the body. */
    long nodeWaitStart(Attempt attempt) {
        return body.isConsumed() ? body.lastProgressAt() : attempt.startedAt();
    }

    /** Returns whether the request is blocked until the client sends more of the body. */
    boolean isWaitingForClient() {
        return body.isWaitingForClient();
    }

    /** The response timeout does not start until the body has been sent, however long the client takes. */
    private long waitStart() {
        return body.isConsumed() ? body.lastProgressAt() : startedAt;
    }

    private Duration currentTimeout() {
        Duration configured =
                body.isWaitingForClient() ? limits.bodyIdleTimeout() : retries().requestTimeout();
        return grpcTimeout.compareTo(configured) > 0 ? grpcTimeout : configured;
    }
}
