package dev.holdfast.gateway.forwarding;

import dev.holdfast.api.problem.ProblemException;
import dev.holdfast.gateway.DataPlaneLimits;
import dev.holdfast.gateway.balancing.NodeRequest;
import dev.holdfast.gateway.balancing.Tried;
import dev.holdfast.gateway.client.ClientAddress;
import dev.holdfast.gateway.retry.RetryRules;
import dev.holdfast.gateway.retry.TryFailure;
import dev.holdfast.gateway.routing.RouteMatch;
import dev.holdfast.gateway.routing.RoutedCluster;
import dev.holdfast.gateway.stage.OwnExchange;
import dev.holdfast.model.topology.Balancing;
import dev.holdfast.model.topology.BalancingPolicy;
import dev.holdfast.model.topology.NodeId;
import dev.holdfast.model.topology.NodeProtocol;
import dev.holdfast.model.topology.RegionPolicy;
import dev.holdfast.model.topology.Retries;
import dev.holdfast.model.topology.Route;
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
final class ForwardedRequest {

    /** The HTTP client takes their bodies in whole before it sends them. */
    private static final Set<HttpMethod> COLLECTED = Set.of(HttpMethod.GET, HttpMethod.HEAD, HttpMethod.DELETE);

    /** Protocols whose requests would bypass routing inside a tunnel. */
    private static final Pattern HTTP_UPGRADES =
            Pattern.compile("(^|[ \t,])(h2|h3|http/|tls/)", Pattern.CASE_INSENSITIVE);

    private final ServerWebExchange exchange;
    private final @Nullable OwnExchange own;
    private final RouteMatch match;
    private final ClusterForwarding forwarding;
    private final DataPlaneLimits limits;
    private final LongSupplier nanoClock;
    private final long begunAt;
    private final RequestBody body;
    private final boolean idempotent;
    private final boolean safe;
    private final boolean hasBody;
    private final long maxBody;
    private final boolean upgrade;
    private final Channel channel;

    private final ScheduledExecutorService thread;

    private final @Nullable PrivateConnections privateConnections;

    /** The client's gRPC deadline, at most the stream idle timeout; zero if there is none. */
    private final Duration grpcTimeout;

    /** Failures that the request itself may have caused, and that have not been recorded for ejection yet. */
    private List<TryOutcomes.Deferred> deferredFailures = List.of();

    private volatile Tried tried = Tried.NONE;
    private volatile @Nullable Try current;
    private volatile boolean answered;
    private volatile boolean refused;
    private volatile boolean hedged;

    /** What requests are measured by. */
    record Measures(DataPlaneLimits limits, LongSupplier nanoClock) {}

    ForwardedRequest(ServerWebExchange exchange, RouteMatch match, ClusterForwarding forwarding, Measures measures) {
        this.exchange = exchange;
        this.own = OwnExchange.of(exchange);
        this.match = match;
        this.forwarding = forwarding;
        this.limits = measures.limits();
        this.nanoClock = measures.nanoClock();
        this.begunAt = nanoClock.getAsLong();
        ServerHttpRequest request = exchange.getRequest();
        HttpHeaders headers = request.getHeaders();
        this.idempotent = RetryRules.isIdempotent(request.getMethod().name());
        this.safe = RetryRules.isSafe(request.getMethod().name());
        this.hasBody = headers.containsHeader(HttpHeaders.TRANSFER_ENCODING) || headers.getContentLength() > 0;
        this.maxBody = maxBody(request.getMethod());
        this.body = new RequestBody(request, maxBody, nanoClock);
        HttpServerRequest received = ServerHttpRequestDecorator.getNativeRequest(request);
        this.channel = channel(received);
        // A mirrored or revalidating request may outlive the client's connection.
        this.thread = channel.isRegistered() ? channel.eventLoop() : GlobalEventExecutor.INSTANCE;
        this.upgrade = own == null && !hasBody && isUpgrade(received.version(), headers);
        this.privateConnections = PrivateConnections.of(channel, headers);
        Duration deadline =
                GrpcTimeout.parse(protocol() == NodeProtocol.H2C ? headers.getFirst(GrpcTimeout.HEADER) : null);
        this.grpcTimeout = deadline.compareTo(limits.answerIdle()) < 0 ? deadline : limits.answerIdle();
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
    void bindPrivateConnection(Try served) {
        if (privateConnections != null) {
            privateConnections.bind(cluster().id(), served.node().target().id());
        }
    }

    /** Returns whether the client waits for 100 Continue, and the headers can be sent ahead of the body. */
    boolean expectsContinue() {
        ServerHttpRequest request = exchange.getRequest();
        return own == null
                && !COLLECTED.contains(request.getMethod())
                && "100-continue".equalsIgnoreCase(request.getHeaders().getFirst(HttpHeaders.EXPECT));
    }

    /** Returns whether a client is waiting for the response. */
    boolean isAwaited() {
        return own == null || own.isAwaited();
    }

    synchronized void deferFailure(TryOutcomes.Deferred failure) {
        deferredFailures =
                Stream.concat(deferredFailures.stream(), Stream.of(failure)).toList();
    }

    /** Removes and returns the failures given to {@link #deferFailure}. */
    synchronized List<TryOutcomes.Deferred> takeDeferredFailures() {
        List<TryOutcomes.Deferred> taken = deferredFailures;
        deferredFailures = List.of();
        return taken;
    }

    /** In bytes. */
    private long maxBody(HttpMethod method) {
        DataSize usual = limits.body();
        long most = cluster().settings().limits().bodySize().orElse(usual == null ? Long.MAX_VALUE : usual.toBytes());
        return COLLECTED.contains(method)
                ? Math.min(most, limits.collectedBody().toBytes())
                : most;
    }

    ServerWebExchange exchange() {
        return exchange;
    }

    /** As it stood when the request came in: its settings hold for the whole request. */
    RoutedCluster cluster() {
        return match.cluster();
    }

    /** What its nodes speak. */
    NodeProtocol protocol() {
        return cluster().settings().protocol();
    }

    /** By which the request came, as it stood then. */
    Route route() {
        return match.route();
    }

    ClusterForwarding forwarding() {
        return forwarding;
    }

    Retries retries() {
        return cluster().settings().retries();
    }

    long begunAt() {
        return begunAt;
    }

    /** Whether its end is a user's, and not only the gateway's own. */
    boolean isForUser() {
        return own == null || own.isForUser();
    }

    /** Whether its answer goes to a user as it comes. */
    boolean isAnsweredDirectly() {
        return own == null;
    }

    /** Changes the answer's headers for the user who asked, and for nobody else who may get the same answer from a cache. */
    void tellUser(Consumer<HttpHeaders> change) {
        if (own == null) {
            change.accept(exchange.getResponse().getHeaders());
        } else {
            own.tellUser(change);
        }
    }

    /** Whether it only shows nodes what others do. */
    boolean isCopy() {
        return own != null && own.isCopy();
    }

    private int maxAttempts() {
        return isCopy() ? 1 : retries().maxAttempts();
    }

    /** Whether the connection becomes something else than HTTP (WebSocket). */
    boolean isUpgrade() {
        return upgrade;
    }

    boolean hasBody() {
        return hasBody;
    }

    /** The request's body, for the one try that gets to send it. */
    Flux<DataBuffer> consumeBody() {
        return body.consume();
    }

    /** What the client did wrong; null as long as nothing is. */
    @Nullable
    ProblemException clientFault() {
        boolean announced = hasBody && exchange.getRequest().getHeaders().getContentLength() > maxBody;
        return announced ? RequestBody.tooLarge(maxBody) : body.clientFault();
    }

    /** By which a cluster that wants it keeps requests on one node; 0 in others. */
    private long key() {
        Balancing balancing = cluster().settings().balancing();
        return balancing.policy() == BalancingPolicy.CONSISTENT_HASH
                ? AffinityKey.of(exchange.getRequest(), balancing.hashKey())
                : 0;
    }

    /** The token of the node that the user has been on; null where nobody is kept on one, or there is none yet. */
    @Nullable
    String session() {
        return SessionCookie.token(this);
    }

    /** What counts when its next node is chosen. */
    NodeRequest wanted() {
        NodeId bound = privateConnections == null
                ? null
                : privateConnections.node(cluster().id());
        return new NodeRequest(key(), tried, route().nodes(), session(), isRepeatable(), client(), bound);
    }

    /** Who asks; null where the choice of a region doesn't depend on it. */
    private @Nullable InetAddress client() {
        return cluster()
                .settings()
                .balancing()
                .regions()
                .filter(regions -> regions.policy() == RegionPolicy.GEOGRAPHIC)
                .map(regions -> ClientAddress.of(exchange.getRequest()))
                .orElse(null);
    }

    Tried tried() {
        return tried;
    }

    /** The try that the answer comes from, or the one under way. */
    @Nullable
    Try current() {
        return current;
    }

    synchronized void begins(Try attempt) {
        if (!answered) {
            current = attempt;
        }
        tried = tried.and(attempt.node().target());
    }

    /** The user gets the answer of this try. */
    synchronized void isAnsweredBy(Try attempt) {
        current = attempt;
        answered = true;
    }

    /** It would have been one too many. */
    void refuse() {
        refused = true;
    }

    boolean isRefused() {
        return refused;
    }

    boolean isAnswered() {
        return answered;
    }

    /** Whether the rules, and the number of tries and nodes, allow another try after this failure; the budget is another matter. */
    boolean mayRetry(TryFailure failure) {
        return tried.targets().size() < maxAttempts()
                && RetryRules.mayRetry(failure, idempotent, body.isConsumed())
                && !((failure.isSlowness() || failure == TryFailure.FAILURE_STATUS) && isWithItsSession())
                && forwarding.balancer().hasUntried(wanted());
    }

    /** Whether another node is asked, rather than the same one once more, when that has closed a connection that it had kept. */
    boolean goesElsewhere(TryFailure failure) {
        return mayRetry(failure) && !isWithItsSession();
    }

    /** Whether the node that is asked has the user's session, and can still take requests: a late answer is better than none of it. */
    private boolean isWithItsSession() {
        Try asked = current;
        return asked != null
                && forwarding.balancer().isKeptAt(wanted(), asked.node().target());
    }

    /** Whether it may be sent again whatever became of it: nothing is lost or done twice by that. */
    boolean isRepeatable() {
        return idempotent && !hasBody && maxAttempts() > 1;
    }

    /** Whether it may be sent again when a node has certainly seen nothing of it. */
    boolean isWhole() {
        return !body.isConsumed();
    }

    /** Whether another node may be asked beside a slow one: the request changes nothing, and its cluster allows it. */
    boolean mayBeHedged() {
        return safe && !hasBody && retries().hedge() && maxAttempts() > 1 && isAwaited();
    }

    /** Another node is asked beside a slow one. */
    void hedges() {
        hedged = true;
    }

    boolean isHedged() {
        return hedged;
    }

    /** Returns how long a node may be silent before it is probed. */
    Duration hedgeDelay() {
        return forwarding.latency().farOver(retries().slowResponseTime());
    }

    /** The connection that its answer comes by, within the limit that its cluster sets to the silence of nodes. */
    Connection timed(NodeConnection answer) {
        Optional<Duration> silence = cluster().settings().limits().nodeSilence();
        return silence.isEmpty()
                ? answer
                : new TimedAnswer(answer, new SilenceLimit(silence.get(), this::schedule, nanoClock));
    }

    /** Does this later, on the thread that serves the client's connection, unless it is called off. */
    Disposable schedule(Runnable work, Duration delay) {
        Future<?> due = thread.schedule(work, delay.toNanos(), TimeUnit.NANOSECONDS);
        return () -> due.cancel(false);
    }

    /** Completes after the delay, on the event loop of the client's connection. */
    Mono<Void> delay(Duration delay) {
        return Mono.create(sink -> sink.onCancel(schedule(sink::success, delay)));
    }

    /** Whether nobody may be waited for any longer: the node, or the client, whose fault it then is. */
    boolean isOverdue(long now) {
        if (now - waitsSince() < limit().toNanos()) {
            return false;
        }
        if (body.waitsForClient()) {
            body.clientIsTooSlow();
        }
        return true;
    }

    /** How long to wait before looking at a try again. */
    Duration patience(long now) {
        Duration left = limit().minusNanos(now - waitsSince());
        Duration step = hasBody ? limits.bodyIdle() : retries().perTryTimeout().orElse(left);
        return (hasBody || isRepeatable()) && step.compareTo(left) < 0 ? step : left;
    }

    /** Since when the node of the try under way could have answered, or taken more of the body. */
    long nodeAwaitedSince(Try attempt) {
        return body.isConsumed() ? body.movedAt() : attempt.begunAt();
    }

    /** Whether the client keeps its request from going on. */
    boolean waitsForClient() {
        return body.waitsForClient();
    }

    /** The time to answer doesn't begin before the body has been sent, however long the client takes for it. */
    private long waitsSince() {
        return body.isConsumed() ? body.movedAt() : begunAt;
    }

    private Duration limit() {
        Duration configured =
                body.waitsForClient() ? limits.bodyIdle() : retries().requestTimeout();
        return grpcTimeout.compareTo(configured) > 0 ? grpcTimeout : configured;
    }
}
