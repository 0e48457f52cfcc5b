package dev.holdfast.gateway.http.accesslog;

import dev.holdfast.api.problem.ProblemCode;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpStatusClass;
import java.time.InstantSource;
import java.util.function.LongSupplier;
import org.springframework.boot.reactor.netty.NettyServerCustomizer;
import reactor.netty.Connection;
import reactor.netty.ConnectionObserver;
import reactor.netty.http.server.HttpServer;
import reactor.netty.http.server.HttpServerRequest;
import reactor.netty.http.server.HttpServerResponse;
import reactor.netty.http.server.HttpServerState;

/**
 * Starts an entry for each request that a server receives. It works below Spring, so it logs what the client was sent,
 * whichever component produced it, and never sees the requests that the gateway makes itself.
 */
record AccessLog(AccessLogWriter writer, InstantSource clock, LongSupplier nanoClock) implements NettyServerCustomizer {

    @Override
    public HttpServer apply(HttpServer server) {
        return server.childObserve(this::onStateChange)
                .doOnChannelInit(
                        (observer, channel, remote) -> channel.pipeline().addFirst(new MalformedRequestListener()));
    }

    private void onStateChange(Connection connection, ConnectionObserver.State state) {
        if (state.equals(HttpServerState.REQUEST_RECEIVED) && connection instanceof HttpServerRequest request) {
            onRequest(connection.channel(), request);
        } else if (state.equals(HttpServerState.REQUEST_DECODING_FAILED)
                && connection instanceof HttpServerResponse response
                && response.status().codeClass() == HttpStatusClass.CLIENT_ERROR) {
            logMalformed(connection.channel(), RequestSummary.UNKNOWN, response.status());
        }
    }

    private void onRequest(Channel channel, HttpServerRequest request) {
        HttpHeaders headers = request.requestHeaders();
        // This is the address that ClientAddress has resolved.
        AccessLogEntry entry = new AccessLogEntry(clock.millis(), nanoClock.getAsLong(), request.remoteAddress());
        entry.recordRequest(new RequestSummary(
                request.method().name(), headers.get(HttpHeaderNames.HOST), request.uri(), request.protocol()));
        entry.recordTrace(headers.get("traceparent"));
        ResponseRecorder.install(channel, writer, nanoClock)
                .begin(entry, request.method().equals(HttpMethod.HEAD));
    }

    private void logMalformed(Channel channel, RequestSummary request, HttpResponseStatus status) {
        long now = nanoClock.getAsLong();
        AccessLogEntry entry = new AccessLogEntry(clock.millis(), now, channel.remoteAddress());
        entry.recordRequest(request);
        entry.recordProblem(ProblemCode.MALFORMED_REQUEST);
        entry.recordStatus(status.code(), now);
        entry.recordEnd(0, true, now);
        writer.add(entry);
    }

    private final class MalformedRequestListener extends ChannelInboundHandlerAdapter {

        @Override
        public void userEventTriggered(ChannelHandlerContext context, Object event) {
            if (event instanceof MalformedRequestEvent malformed) {
                logMalformed(context.channel(), malformed.request, malformed.status);
            } else {
                context.fireUserEventTriggered(event);
            }
        }
    }
}
