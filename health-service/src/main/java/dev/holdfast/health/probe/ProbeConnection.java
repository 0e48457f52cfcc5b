package dev.holdfast.health.probe;

import static java.util.Objects.requireNonNull;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.handler.codec.http.HttpContent;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpObject;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpStatusClass;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.LastHttpContent;
import io.netty.util.concurrent.Future;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;
import reactor.core.publisher.MonoSink;
import reactor.core.scheduler.Scheduler;
import reactor.core.scheduler.Schedulers;

/**
 * A keep-alive HTTP connection that is reused for the checks of one node. It is the last handler in its channel, after
 * the response decoder. Its state is confined to the channel's thread.
 */
final class ProbeConnection extends SimpleChannelInboundHandler<HttpObject> {

    /** Reading this many bytes of a response is enough to show that the node can complete one. */
    static final int BODY_LIMIT = 64 * 1024;

    /** Matching long bodies against complex patterns is slow and must not block the event loops. */
    private static final Scheduler BODY_SCHEDULER = Schedulers.boundedElastic();

    private final CheckTarget target;
    private final Channel channel;
    private final ConnectionState state;
    private final IdleConnections pool;
    private final byte[] request;
    private final HttpExpectation expected;
    private final Future<?> lifetime;

    @Nullable
    private MonoSink<Response> pending;

    @Nullable
    private ProbeOutput head;

    private ByteArrayOutputStream body = new ByteArrayOutputStream(0);
    private String encoding = "";

    /** The state of the check in flight. {@link #state} is that of the check that opened the connection. */
    private ConnectionState current;

    private int bodyLength;
    private boolean keepAlive;
    private boolean hasResponded;
    private boolean expired;

    /** Must be called on the channel's thread. The connection is no longer reused after {@code lifetime}. */
    ProbeConnection(
            CheckTarget target, Channel channel, ConnectionState state, Duration lifetime, IdleConnections pool) {
        this.target = target;
        this.channel = channel;
        this.state = state;
        this.current = state;
        this.pool = pool;
        this.request = ProbeRequestEncoder.encode(target);
        this.expected = new HttpExpectation(target.check());
        this.lifetime = channel.eventLoop().schedule(this::expire, lifetime.toMillis(), TimeUnit.MILLISECONDS);
    }

    /** The evaluated status and headers, and as much of the body as the check needs. */
    private record Response(ProbeOutput output, ByteArrayOutputStream body, String encoding) {}

    ConnectionState state() {
        return state;
    }

    Channel channel() {
        return channel;
    }

    boolean isFor(CheckTarget other) {
        return target.equals(other);
    }

    /**
     * Sends one request on subscription. Only one request may be in flight. Connection failures are signaled as errors
     * and close the connection.
     */
    Mono<ProbeOutput> execute(ConnectionState check) {
        Mono<Response> response = Mono.create(sink -> {
            channel.eventLoop().execute(() -> {
                current = check;
                sendRequest(sink);
            });
            sink.onCancel(() -> channel.eventLoop().execute(() -> cancel(sink)));
        });
        return expected.readsBody()
                ? response.publishOn(BODY_SCHEDULER)
                        .map(read ->
                                expected.evaluateBody(read.output(), read.body().toByteArray(), read.encoding()))
                : response.map(Response::output);
    }

    /** Can be called on any thread, like {@link #execute}. */
    void close() {
        var _ = channel.close();
    }

    private void sendRequest(MonoSink<Response> sink) {
        pending = sink;
        head = null;
        bodyLength = 0;
        if (expected.readsBody()) {
            body = new ByteArrayOutputStream();
        }
        if (channel.isActive()) {
            var _ = channel.writeAndFlush(Unpooled.wrappedBuffer(request));
        } else {
            fail(new EOFException("connection closed since the last response"));
        }
    }

    private void cancel(MonoSink<Response> sink) {
        if (sink.equals(pending)) {
            pending = null;
            close();
        }
    }

    @Override
    protected void channelRead0(ChannelHandlerContext context, HttpObject part) {
        if (pending == null) {
            // The data is unsolicited, or the result is already known.
            close();
        } else if (part.decoderResult().isFailure()) {
            fail(part.decoderResult().cause());
        } else if (part instanceof HttpResponse response) {
            readHead(response);
        } else if (part instanceof HttpContent content && head != null) {
            readBody(content.content(), part instanceof LastHttpContent, head);
        }
    }

    private void readHead(HttpResponse response) {
        HttpResponseStatus status = response.status();
        if (status.codeClass() == HttpStatusClass.INFORMATIONAL
                && !status.equals(HttpResponseStatus.SWITCHING_PROTOCOLS)) {
            return;
        }
        if (hasResponded && status.equals(HttpResponseStatus.REQUEST_TIMEOUT)) {
            // The node sent this 408 when it closed the idle connection, so it is not a response to this request.
            fail(new EOFException("the node timed out the idle connection"));
            return;
        }
        ProbeOutput output = expected.evaluate(status.code(), response.headers());
        head = output;
        encoding = response.headers().get(HttpHeaderNames.CONTENT_ENCODING, "");
        keepAlive = HttpUtil.isKeepAlive(response) && status.codeClass() != HttpStatusClass.INFORMATIONAL;
        if (!output.outcome().isSuccess()) {
            keepAlive = false;
            complete(output);
        } else {
            current.setPartialResponse("status " + status.code() + " and the start of a body");
        }
    }

    private void readBody(ByteBuf part, boolean last, ProbeOutput output) {
        bodyLength += part.readableBytes();
        if (expected.readsBody()) {
            body.writeBytes(ByteBufUtil.getBytes(part));
        }
        if (last || bodyLength > BODY_LIMIT) {
            keepAlive &= last;
            complete(output);
        }
    }

    private void complete(ProbeOutput output) {
        MonoSink<Response> caller = requireNonNull(pending);
        pending = null;
        hasResponded = true;
        boolean pooled = keepAlive && !expired && pool.offer(target.node(), this);
        if (!pooled) {
            close();
        }
        caller.success(new Response(output, body, encoding));
    }

    private void fail(Throwable failure) {
        MonoSink<Response> caller = pending;
        pending = null;
        close();
        if (caller != null) {
            caller.error(failure);
        }
    }

    private void expire() {
        expired = true;
        if (pool.remove(target.node(), this)) {
            close();
        }
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable failure) {
        fail(failure);
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        lifetime.cancel(false);
        pool.remove(target.node(), this);
        fail(new EOFException("connection closed before the response was complete"));
    }
}
