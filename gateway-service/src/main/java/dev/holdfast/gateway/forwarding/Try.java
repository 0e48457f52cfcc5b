package dev.holdfast.gateway.forwarding;

import static org.springframework.cloud.gateway.support.ServerWebExchangeUtils.CLIENT_RESPONSE_ATTR;
import static org.springframework.cloud.gateway.support.ServerWebExchangeUtils.CLIENT_RESPONSE_CONN_ATTR;

import dev.holdfast.gateway.activity.NodeRecord;
import dev.holdfast.gateway.balancing.NodeInstance;
import dev.holdfast.model.topology.NodeProtocol;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http2.Http2StreamChannel;
import io.netty.util.AttributeKey;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.springframework.core.io.buffer.DataBuffer;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpStatus;
import org.springframework.http.HttpStatusCode;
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
 * One try of a request on one node. Its answer stays here until {@link #passOn}. So an abandoned try, whose answer may arrive at any
 * moment on another thread, never touches the user's exchange, and its connection is closed however the two race.
 */
final class Try implements ResponseHandler.Listener {

    private static final HttpStatusCode NONE = HttpStatusCode.valueOf(200);

    /** Is there on connections that have carried a request. */
    private static final AttributeKey<Boolean> USED = AttributeKey.valueOf(Try.class, "used");

    private final ForwardedRequest request;
    private final NodeInstance node;
    private final NodeRecord nodeRecord;
    private final Sinks.Empty<Void> continued = Sinks.empty();
    private final long begunAt;
    private final AtomicBoolean ended = new AtomicBoolean();
    private volatile HttpStatusCode status = NONE;
    private volatile @Nullable Answer answer;
    private volatile @Nullable Tunnel tunnel;

    private volatile boolean abandoned;
    private volatile @Nullable NodeConnection connection;
    private volatile boolean connected;
    private volatile boolean usedBefore;
    private volatile boolean mayHaveBeenSent;
    private volatile boolean refusedUnseen;

    private record Answer(HttpClientResponse head, Connection connection) {}

    /** The try counts as outstanding from here until {@link #end}. */
    Try(ForwardedRequest request, NodeInstance node, NodeRecord nodeRecord, long begunAt) {
        this.request = request;
        this.node = node;
        this.nodeRecord = nodeRecord;
        this.begunAt = begunAt;
    }

    /** Returns the node's scheme, host and port. */
    String origin() {
        return (request.protocol() == NodeProtocol.HTTPS ? "https://" : "http://")
                + node.target().address();
    }

    NodeInstance node() {
        return node;
    }

    NodeRecord nodeRecord() {
        return nodeRecord;
    }

    long begunAt() {
        return begunAt;
    }

    /** There is a connection to send the request on. */
    void isConnected(boolean sends) {
        mayHaveBeenSent = sends;
        connected = true;
    }

    /** Nothing that happened on its connection counts any more: it gets a new one. */
    void beginsAnew() {
        connected = false;
        mayHaveBeenSent = false;
        refusedUnseen = false;
    }

    /** Notes when sending begins. */
    Flux<DataBuffer> sending(Flux<DataBuffer> body) {
        return body.doOnSubscribe(subscription -> mayHaveBeenSent = true);
    }

    boolean connected() {
        return connected;
    }

    /** Whether its connection had been kept since an earlier request. */
    boolean isOnUsedConnection() {
        return usedBefore;
    }

    /** Whether sending had begun, so that the node may have seen some of the request. */
    boolean mayHaveBeenSent() {
        return mayHaveBeenSent;
    }

    /** Whether the node has said that it has seen nothing of the request, as it can over HTTP/2. */
    boolean isRefusedUnseen() {
        return refusedUnseen;
    }

    void isAnswered(HttpClientResponse head, Connection by) {
        status = HttpStatusCode.valueOf(head.status().code());
        answer = new Answer(head, by);
    }

    /** Completes when the node has sent 100 Continue. */
    Mono<Void> continued() {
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

    /** After {@link #passOn}, relays an upgraded connection until it closes. Completes immediately for other responses. */
    Mono<Void> relayIfUpgraded() {
        Tunnel upgraded = tunnel;
        Answer passed = answer;
        if (upgraded == null || passed == null) {
            return Mono.empty();
        }
        ServerHttpResponse response = request.exchange().getResponse();
        response.getHeaders()
                .addAll(HttpHeaders.UPGRADE, passed.head().responseHeaders().getAll(HttpHeaderNames.UPGRADE));
        HttpServerResponse sent = ServerHttpResponseDecorator.getNativeResponse(response);
        return response.setComplete().then(Mono.defer(() -> upgraded.open(request.channel(), sent.responseHeaders())));
    }

    HttpStatusCode status() {
        return status;
    }

    /** Whether a regional gateway has answered it that it would be one too many. A node that claims the same is not believed. */
    boolean isRefusedByGateway() {
        Answer given = answer;
        return given != null
                && given.head().responseHeaders().contains(RefusedException.HEADER)
                && node.cluster().isBehindGateways();
    }

    /** Makes this try's answer the answer of the request: its head now, and its body for the filter that writes the response. */
    void passOn() {
        Answer passed = answer;
        if (passed == null) {
            return;
        }
        ServerWebExchange exchange = request.exchange();
        boolean rpc = request.protocol() == NodeProtocol.H2C && request.isAnsweredDirectly();
        exchange.getAttributes().put(CLIENT_RESPONSE_ATTR, passed.head());
        // Without a body to write, the head is the end of the user's answer as well.
        if (tunnel == null && !(rpc && isOnlyTrailers(passed.head()))) {
            exchange.getAttributes()
                    .put(CLIENT_RESPONSE_CONN_ATTR, request.timed(new NodeConnection(passed.connection())));
        }
        ServerHttpResponse response = exchange.getResponse();
        response.setStatusCode(status);
        HopByHop hopByHop = HopByHop.of(passed.head().responseHeaders().getAll(HttpHeaderNames.CONNECTION));
        for (Map.Entry<String, String> header : passed.head().responseHeaders()) {
            // A 426 response must name the required protocol (RFC 9110, section 15.5.22).
            if (!hopByHop.contains(header.getKey())
                    || (status == HttpStatus.UPGRADE_REQUIRED
                            && HttpHeaderNames.UPGRADE.contentEqualsIgnoreCase(header.getKey()))) {
                response.getHeaders().add(header.getKey(), header.getValue());
            }
        }
        boolean chunked = passed.head().responseHeaders().contains(HttpHeaderNames.TRANSFER_ENCODING);
        if (rpc || (chunked && request.isAnsweredDirectly())) {
            AnswerTrailers.passOn(passed.head(), ServerHttpRequestDecorator.getNativeRequest(exchange.getRequest()));
        }
    }

    /** Whether a call by gRPC has failed before there was an answer to it: its head is then what else comes at the end. */
    private static boolean isOnlyTrailers(HttpClientResponse head) {
        return head.responseHeaders().contains("grpc-status");
    }

    /** Gives the try up: whatever comes of it is thrown away, and its connection is closed. */
    void abandon() {
        abandoned = true;
        closeConnection();
        end();
    }

    /** The request is not under way to the node any more. Has an effect once. */
    void end() {
        if (ended.compareAndSet(false, true)) {
            nodeRecord.requestEnded();
        }
    }

    /**
     * Told by the client of each request, on which connection it is about to send it. What arrives there after the try was
     * abandoned, when nobody is told of it any more, has to be released all the same.
     */
    static void sends(HttpClientRequest request, Connection over) {
        Channel channel = over.channel();
        Try attempt = request.currentContextView().getOrDefault(Try.class, null);
        ResponseHandler.watch(channel.pipeline(), attempt);
        ChannelOperations<?, ?> exchange = ChannelOperations.get(channel);
        if (exchange != null && attempt != null) {
            Channel connection = channel;
            if (channel instanceof Http2StreamChannel) {
                connection = channel.parent();
                RefusedStreams refusals = new RefusedStreams(() -> attempt.refusedUnseen = true);
                channel.pipeline().addBefore(NettyPipeline.ReactiveBridge, null, refusals);
            }
            attempt.usedBefore = connection.attr(USED).getAndSet(true) != null;
            attempt.connection = new NodeConnection(exchange);
            // Whoever comes second here, this or abandon(), sees what the other wrote and closes the connection.
            if (attempt.abandoned) {
                attempt.closeConnection();
            }
        }
    }

    private void closeConnection() {
        Tunnel upgraded = tunnel;
        NodeConnection known = connection;
        if (upgraded != null) {
            upgraded.close();
        } else if (known != null) {
            known.dispose();
        }
    }
}
