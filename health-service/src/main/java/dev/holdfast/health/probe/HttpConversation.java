package dev.holdfast.health.probe;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.handler.codec.http.HttpContent;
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
 * A connection to a node over which one check asks by HTTP, time after time. Stands last in its channel, behind the decoder of
 * answers; its state belongs to the channel's thread.
 */
final class HttpConversation extends SimpleChannelInboundHandler<HttpObject> {

    /** An answer is read to its end, or to this many bytes: enough to know that the node can finish one. */
    private static final int BODY_LIMIT = 64 * 1024;

    /** Long bodies and elaborate patterns take their time, and the loops have other nodes' answers to hear. */
    private static final Scheduler READING = Schedulers.boundedElastic();

    private final CheckTarget target;
    private final Channel channel;
    private final Line line;
    private final IdleConversations idle;
    private final byte[] request;
    private final HttpExpectation expected;
    private final Future<?> lifetime;

    @Nullable
    private MonoSink<Answer> asking;

    @Nullable
    private Seen head;

    private ByteArrayOutputStream body = new ByteArrayOutputStream(0);
    private int bodyLength;
    private boolean mayGoOn;
    private boolean hasAnswered;
    private boolean isOver;

    /**
     * Begins on the channel's thread.
     *
     * @param lifetime after which nothing more is asked here
     * @param idle where it is found while nobody asks
     */
    HttpConversation(CheckTarget target, Channel channel, Line line, Duration lifetime, IdleConversations idle) {
        this.target = target;
        this.channel = channel;
        this.line = line;
        this.idle = idle;
        this.request = HttpRequest.to(target);
        this.expected = new HttpExpectation(target.check());
        this.lifetime = channel.eventLoop().schedule(this::finish, lifetime.toMillis(), TimeUnit.MILLISECONDS);
    }

    /** Status and headers as they were judged, and as much of the body as the check looks at. */
    private record Answer(Seen seen, ByteArrayOutputStream body) {}

    /** What is known of the connection. */
    Line line() {
        return line;
    }

    Channel channel() {
        return channel;
    }

    boolean isWith(CheckTarget other) {
        return target.equals(other);
    }

    /** Asks once, when subscribed to; one asks at a time. An error is what went wrong with the connection, which is closed then. */
    Mono<Seen> ask() {
        Mono<Answer> answer = Mono.create(sink -> {
            channel.eventLoop().execute(() -> begin(sink));
            sink.onCancel(() -> channel.eventLoop().execute(() -> giveUp(sink)));
        });
        return expected.readsBody()
                ? answer.publishOn(READING)
                        .map(read -> expected.judgeBody(read.seen(), read.body().toString(UTF_8)))
                : answer.map(Answer::seen);
    }

    /** Callable on any thread, as is {@link #ask}. */
    void close() {
        var _ = channel.close();
    }

    private void begin(MonoSink<Answer> sink) {
        asking = sink;
        head = null;
        bodyLength = 0;
        if (expected.readsBody()) {
            body = new ByteArrayOutputStream();
        }
        if (channel.isActive()) {
            var _ = channel.writeAndFlush(Unpooled.wrappedBuffer(request));
        } else {
            fail(new EOFException("closed since the last answer"));
        }
    }

    private void giveUp(MonoSink<Answer> sink) {
        if (sink.equals(asking)) {
            asking = null;
            close();
        }
    }

    @Override
    protected void channelRead0(ChannelHandlerContext context, HttpObject part) {
        if (asking == null) {
            // Nobody has asked for it, or the answer is known by now.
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
        if (hasAnswered && status.equals(HttpResponseStatus.REQUEST_TIMEOUT)) {
            // It was said to the silence before, as the connection was given up.
            fail(new EOFException("given up since the last answer"));
            return;
        }
        Seen seen = expected.judge(status.code(), response.headers());
        head = seen;
        mayGoOn = HttpUtil.isKeepAlive(response) && status.codeClass() != HttpStatusClass.INFORMATIONAL;
        if (!seen.outcome().isSuccess()) {
            mayGoOn = false;
            end(seen);
        }
    }

    private void readBody(ByteBuf part, boolean last, Seen seen) {
        bodyLength += part.readableBytes();
        if (expected.readsBody()) {
            body.writeBytes(ByteBufUtil.getBytes(part));
        }
        if (last || bodyLength > BODY_LIMIT) {
            mayGoOn &= last;
            end(seen);
        }
    }

    private void end(Seen seen) {
        MonoSink<Answer> asker = requireNonNull(asking);
        asking = null;
        hasAnswered = true;
        boolean kept = mayGoOn && !isOver && idle.keep(target.node(), this);
        if (!kept) {
            close();
        }
        asker.success(new Answer(seen, body));
    }

    private void fail(Throwable failure) {
        MonoSink<Answer> asker = asking;
        asking = null;
        close();
        if (asker != null) {
            asker.error(failure);
        }
    }

    private void finish() {
        isOver = true;
        if (idle.forget(target.node(), this)) {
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
        idle.forget(target.node(), this);
        fail(new EOFException("closed before the end of an answer"));
    }
}
