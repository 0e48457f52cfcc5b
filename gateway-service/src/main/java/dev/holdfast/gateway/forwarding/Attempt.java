package dev.holdfast.gateway.forwarding;

import static org.springframework.cloud.gateway.support.ServerWebExchangeUtils.CLIENT_RESPONSE_CONN_ATTR;

import dev.holdfast.gateway.balancing.SelectedNode;
import dev.holdfast.gateway.balancing.activity.NodeStats;
import dev.holdfast.gateway.http.HopByHopHeaders;
import dev.holdfast.gateway.http.RequestRejectedException;
import dev.holdfast.gateway.http.RpcStatusReader;
import dev.holdfast.gateway.http.transport.InterimResponses;
import dev.holdfast.gateway.http.transport.NodeConnection;
import dev.holdfast.gateway.http.transport.RefusedStreamDetector;
import dev.holdfast.gateway.http.transport.Tunnel;
import dev.holdfast.gateway.http.workaround.ResponseHandler;
import dev.holdfast.gateway.http.workaround.ResponseTrailersHandler;
import dev.holdfast.gateway.routing.Target;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.http.HttpContent;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpObject;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http2.Http2StreamChannel;
import io.netty.util.AsciiString;
import io.netty.util.AttributeKey;
import java.util.Map;
import java.util.OptionalInt;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.springframework.core.io.buffer.DataBuffer;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpStatus;
import org.springframework.http.HttpStatusCode;
import org.springframework.http.MediaType;
import org.springframework.http.server.reactive.ServerHttpRequestDecorator;
import org.springframework.http.server.reactive.ServerHttpResponse;
import org.springframework.http.server.reactive.ServerHttpResponseDecorator;
import org.springframework.web.server.ServerWebExchange;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;
import reactor.netty.Connection;
import reactor.netty.NettyPipeline;
import reactor.netty.channel.ChannelOperations;
import reactor.netty.http.client.HttpClientRequest;
import reactor.netty.http.client.HttpClientResponse;
import reactor.netty.http.server.HttpServerResponse;

/**
 * One attempt of a request on one node. The response is held here until {@link #forwardResponse}. An abandoned attempt,
 * whose response may arrive at any time on another thread, therefore never modifies the client's exchange, and its
 * connection is closed regardless of which happens first.
 */
final class Attempt implements ResponseHandler.Listener {

    private static final HttpStatusCode NONE = HttpStatusCode.valueOf(200);

    /** Set on connections that have carried a request. */
    private static final AttributeKey<Boolean> USED = AttributeKey.valueOf(Attempt.class, "used");

    private final ForwardedRequest request;
    private final SelectedNode node;
    private final NodeStats nodeStats;
    private final Sinks.Empty<Void> continued = Sinks.empty();
    private final long startedAt;
    private final AtomicBoolean ended = new AtomicBoolean();
    private volatile HttpStatusCode status = NONE;
    private volatile @Nullable UpstreamResponse upstreamResponse;
    private volatile @Nullable Tunnel tunnel;

    private volatile boolean abandoned;
    private volatile @Nullable NodeConnection connection;
    private volatile boolean connected;
    private volatile boolean connectionReused;
    private volatile boolean mayHaveBeenSent;
    private volatile boolean streamRefused;
    private volatile boolean connectionFailed;
    private volatile @Nullable RpcStatusReader rpcStatus;
    private volatile boolean outcomePending;

    /** Guarded by this, like the fields below. */
    private Counted counted = Counted.NOT_YET;

    private boolean discounted;
    private long countedNanos;
    private long countedAt;
    private long responseNanos;

    private enum Counted {
        NOT_YET,
        /** The response time is recorded when the response ends. */
        AS_OPEN_RESPONSE,
        AS_RESPONSE,
        AS_ABANDONED,
        AS_ERROR
    }

    private record UpstreamResponse(HttpClientResponse head, Connection connection) {}

    /** Creates an attempt, which counts as in flight until {@link #end}. */
    Attempt(ForwardedRequest request, SelectedNode node, NodeStats nodeStats, long startedAt) {
        this.request = request;
        this.node = node;
        this.nodeStats = nodeStats;
        this.startedAt = startedAt;
    }

    /** Returns whether the node was selected although its last connection had failed. */
    boolean wasKnownUnreachable() {
        return !node.unreachable().isEmpty()
                && node.unreachable().stream().anyMatch(other -> other.id().equals(target().id()));
    }

    /** Returns true for the first call only. */
    synchronized boolean tryMarkDiscounted() {
        boolean isFirst = !discounted;
        discounted = true;
        return isFirst;
    }

    SelectedNode node() {
        return node;
    }

    Target target() {
        return node.target();
    }

    NodeStats nodeStats() {
        return nodeStats;
    }

    long startedAt() {
        return startedAt;
    }

    /** Records that a connection is available for the request. */
    void markConnected(boolean sending) {
        mayHaveBeenSent = sending;
        connected = true;
    }

    /** Discards the state of the previous connection, before the attempt is resent on a new one. */
    void resetConnectionState() {
        connected = false;
        mayHaveBeenSent = false;
        streamRefused = false;
    }

    /** Returns the body, recording when sending starts. */
    Flux<DataBuffer> trackSending(Flux<DataBuffer> body) {
        return body.doOnSubscribe(subscription -> mayHaveBeenSent = true);
    }

    boolean isConnected() {
        return connected;
    }

    /** Returns whether the connection had carried an earlier request. */
    boolean isOnReusedConnection() {
        return connectionReused;
    }

    /** Returns whether sending has started, so that the node may have received part of the request. */
    boolean mayHaveBeenSent() {
        return mayHaveBeenSent;
    }

    /** Returns whether the node reported, over HTTP/2, that it did not process the request. */
    boolean isStreamRefused() {
        return streamRefused;
    }

    void recordResponse(HttpClientResponse head, Connection upstream) {
        status = HttpStatusCode.valueOf(head.status().code());
        upstreamResponse = new UpstreamResponse(head, upstream);
    }

    /** Completes when the node has sent 100 Continue. */
    Mono<Void> awaitContinue() {
        return continued.asMono();
    }

    @Override
    public void onInterimResponse(HttpResponse response) {
        if (response.status().equals(HttpResponseStatus.CONTINUE)) {
            var _ = continued.tryEmitEmpty();
        } else if (!abandoned && request.isAwaited()) {
            InterimResponses.forward(
                    response,
                    ServerHttpRequestDecorator.getNativeRequest(
                            request.exchange().getRequest()));
        }
    }

    @Override
    public boolean onUpgrade(ChannelHandlerContext context) {
        if (request.isUpgrade()) {
            tunnel = new Tunnel(context);
            if (abandoned) {
                closeConnection();
            }
        }
        return request.isUpgrade();
    }

    @Override
    public void onResponsePart(HttpObject part) {
        RpcStatusReader reader = part instanceof HttpResponse head ? RpcStatusReader.of(head) : rpcStatus;
        if (reader != null) {
            rpcStatus = reader;
            if (part instanceof HttpContent content) {
                reader.read(content);
            }
        }
    }

    @Override
    public void onConnectionError() {
        connectionFailed = true;
    }

    /** Returns whether the connection to the node reported an error before the response was complete. */
    boolean hasConnectionFailed() {
        return connectionFailed;
    }

    /** Returns whether the response has an RPC status, which may follow the body. */
    boolean isRpc() {
        return rpcStatus != null;
    }

    /** Returns the gRPC status code if the node has ended the call with a server fault. */
    OptionalInt rpcServerFault() {
        RpcStatusReader reader = rpcStatus;
        return reader == null ? OptionalInt.empty() : reader.serverFault();
    }

    /** Returns whether the node has sent a 5xx status, or its RPC equivalent, so far. */
    boolean isServerError() {
        return status.is5xxServerError() || rpcServerFault().isPresent();
    }

    /** Notes that outlier detection must be given the outcome when the response ends. */
    void deferOutcome() {
        outcomePending = true;
    }

    /** Returns whether {@link #deferOutcome} was called since the last call of this method. */
    boolean takeDeferredOutcome() {
        boolean pending = outcomePending;
        if (pending) {
            outcomePending = false;
        }
        return pending;
    }

    /** Counts the attempt in the node's statistics. A later call can only turn it into an error. */
    synchronized void count(long waitedNanos, boolean error) {
        if (counted == Counted.NOT_YET) {
            counted = error ? Counted.AS_ERROR : Counted.AS_OPEN_RESPONSE;
            countedNanos = waitedNanos;
            countedAt = request.nanoTime();
            nodeStats.recordResponse(waitedNanos, error);
            if (!error && status.is4xxClientError()) {
                nodeStats.recordClientError();
            }
            if (ended.get() || isEndless()) {
                countResponseTime();
            }
        } else if (error && (counted == Counted.AS_OPEN_RESPONSE || counted == Counted.AS_RESPONSE)) {
            if (counted == Counted.AS_RESPONSE) {
                nodeStats.removeResponseTime(responseNanos);
            }
            counted = Counted.AS_ERROR;
            nodeStats.recordLateError();
        }
    }

    /** The duration of an upgraded connection or an event stream says nothing about the speed of the node. */
    private boolean isEndless() {
        UpstreamResponse received = upstreamResponse;
        String type =
                received == null ? null : received.head().responseHeaders().get(HttpHeaderNames.CONTENT_TYPE);
        return tunnel != null || AsciiString.containsIgnoreCase(type, MediaType.TEXT_EVENT_STREAM_VALUE);
    }

    private synchronized void countResponseTime() {
        if (counted == Counted.AS_OPEN_RESPONSE) {
            counted = Counted.AS_RESPONSE;
            responseNanos = countedNanos + request.nanoTime() - countedAt;
            nodeStats.recordResponseTime(responseNanos);
        }
    }

    /** Adds the wait to the node's response times, unless the attempt has been counted. It is not a response. */
    synchronized void countAbandoned(long waitedNanos) {
        if (counted == Counted.NOT_YET) {
            counted = Counted.AS_ABANDONED;
            nodeStats.recordResponseTime(waitedNanos);
        }
    }

    /** Returns the wait with which the attempt was counted. */
    synchronized long countedNanos() {
        return countedNanos;
    }

    /** After {@link #forwardResponse}, relays an upgraded connection until it closes. Otherwise completes at once. */
    Mono<Void> relayIfUpgraded() {
        Tunnel upgraded = tunnel;
        UpstreamResponse received = upstreamResponse;
        if (upgraded == null || received == null) {
            return Mono.empty();
        }
        ServerHttpResponse response = request.exchange().getResponse();
        response.getHeaders()
                .addAll(HttpHeaders.UPGRADE, received.head().responseHeaders().getAll(HttpHeaderNames.UPGRADE));
        HttpServerResponse sent = ServerHttpResponseDecorator.getNativeResponse(response);
        return response.setComplete().then(Mono.defer(() -> upgraded.open(request.channel(), sent.responseHeaders())));
    }

    HttpStatusCode status() {
        return status;
    }

    /** Returns whether a regional gateway rejected the request because of a limit. The header is ignored from nodes. */
    boolean isRejectedByGateway() {
        UpstreamResponse received = upstreamResponse;
        return received != null
                && received.head().responseHeaders().contains(RequestRejectedException.HEADER)
                && node.cluster().isBehindGateways();
    }

    /** Makes this the client's response. Copies the headers, and leaves the body to the write filter. */
    void forwardResponse() {
        UpstreamResponse received = upstreamResponse;
        if (received == null) {
            return;
        }
        ServerWebExchange exchange = request.exchange();
        boolean rpc = request.protocol().isHttp2() && request.isMainRequest();
        // Without a body to write, the headers also end the client's response.
        if (tunnel == null && !(rpc && isTrailersOnly(received.head()))) {
            exchange.getAttributes()
                    .put(CLIENT_RESPONSE_CONN_ATTR, request.withReadTimeout(new NodeConnection(received.connection())));
        }
        ServerHttpResponse response = exchange.getResponse();
        response.setStatusCode(status);
        var headers = received.head().responseHeaders();
        HopByHopHeaders hopByHop = HopByHopHeaders.of(headers.getAll(HttpHeaderNames.CONNECTION));
        for (Map.Entry<String, String> header : headers) {
            // A 426 response must name the required protocol (RFC 9110, section 15.5.22).
            if (!hopByHop.contains(header.getKey())
                    || (status == HttpStatus.UPGRADE_REQUIRED
                            && HttpHeaderNames.UPGRADE.contentEqualsIgnoreCase(header.getKey()))) {
                response.getHeaders().add(header.getKey(), header.getValue());
            }
        }
        // CLIENT_RESPONSE_ATTR is not set, because the write filter would then copy the trailers too.
        if (rpc || (request.isMainRequest() && headers.contains(HttpHeaderNames.TRANSFER_ENCODING))) {
            ResponseTrailersHandler.forward(
                    received.head(), ServerHttpRequestDecorator.getNativeRequest(exchange.getRequest()));
        }
    }

    /** Detects a gRPC Trailers-Only response, in which a failed call sends its status in the headers. */
    private static boolean isTrailersOnly(HttpClientResponse head) {
        return head.responseHeaders().contains(RpcStatusReader.GRPC_STATUS);
    }

    /** Abandons the attempt: discards any response and closes the connection. */
    void abandon() {
        abandoned = true;
        closeConnection();
        end();
    }

    /** Records the response time, and removes the attempt from the node's in-flight count. Idempotent. */
    void end() {
        if (ended.compareAndSet(false, true)) {
            countResponseTime();
            nodeStats.endRequest();
        }
    }

    /**
     * Called by the HTTP client with the connection on which it is about to send a request. The connection is recorded
     * because data that arrives after the attempt was abandoned has no subscriber, but must still be released.
     */
    static void onRequest(HttpClientRequest request, Connection upstream) {
        Channel channel = upstream.channel();
        Attempt attempt = request.currentContextView().getOrDefault(Attempt.class, null);
        ResponseHandler.watch(channel.pipeline(), attempt);
        ChannelOperations<?, ?> exchange = ChannelOperations.get(channel);
        if (exchange != null && attempt != null) {
            Channel connection = channel;
            if (channel instanceof Http2StreamChannel) {
                connection = channel.parent();
                RefusedStreamDetector detector = new RefusedStreamDetector(() -> attempt.streamRefused = true);
                channel.pipeline().addBefore(NettyPipeline.ReactiveBridge, null, detector);
            }
            attempt.connectionReused = connection.attr(USED).getAndSet(true) != null;
            attempt.connection = new NodeConnection(exchange);
            // Whichever of this method and abandon() runs second sees the other's write and closes the connection.
            if (attempt.abandoned) {
                attempt.closeConnection();
            }
        }
    }

    private void closeConnection() {
        Tunnel upgraded = tunnel;
        NodeConnection current = connection;
        if (upgraded != null) {
            upgraded.close();
        } else if (current != null) {
            current.dispose();
        }
    }
}
