package dev.holdfast.gateway.http.workaround;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.DefaultHttpContent;
import io.netty.handler.codec.http.DefaultHttpRequest;
import io.netty.handler.codec.http.DefaultHttpResponse;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.LastHttpContent;
import io.netty.util.ReferenceCountUtil;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ConnectionCloseHandlerTest {

    private static final long NO_TIMER = -1;

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void closesConnectionIfDiscardedBodyDoesNotEndInTime(boolean ends) {
        EmbeddedChannel connection = new EmbeddedChannel(new ConnectionCloseHandler());
        connection.freezeTime();
        connection.writeInbound(
                new DefaultHttpRequest(HttpVersion.HTTP_1_1, HttpMethod.POST, "/"),
                new DefaultHttpContent(Unpooled.EMPTY_BUFFER));
        connection.writeOutbound(
                new DefaultFullHttpResponse(HttpVersion.HTTP_1_1, HttpResponseStatus.REQUEST_ENTITY_TOO_LARGE));
        if (ends) {
            connection.writeInbound(LastHttpContent.EMPTY_LAST_CONTENT);
        }
        assertThat(connection.isOpen()).isTrue();
        connection.advanceTimeBy(ConnectionCloseHandler.BODY_DRAIN_TIMEOUT.toSeconds(), TimeUnit.SECONDS);
        connection.runScheduledPendingTasks();
        assertThat(connection.isOpen()).isEqualTo(ends);
        connection.finishAndReleaseAll();
    }

    @Test
    void schedulesTimeoutOnlyIfRequestContinuesAfterResponse() {
        EmbeddedChannel connection = new EmbeddedChannel(new ConnectionCloseHandler(), new ImmediateResponder());
        connection.writeInbound(request(), LastHttpContent.EMPTY_LAST_CONTENT);
        assertThat(connection.runScheduledPendingTasks()).isEqualTo(NO_TIMER);

        connection.writeInbound(request());
        assertThat(connection.runScheduledPendingTasks()).isPositive();
        connection.writeInbound(LastHttpContent.EMPTY_LAST_CONTENT);
        assertThat(connection.runScheduledPendingTasks()).isEqualTo(NO_TIMER);

        connection.writeInbound(request());
        connection.pipeline().remove(ConnectionCloseHandler.class);
        assertThat(connection.runScheduledPendingTasks()).isEqualTo(NO_TIMER);
        connection.finishAndReleaseAll();
    }

    @Test
    void endsHttp10ResponseByClosingConnection() {
        EmbeddedChannel connection = new EmbeddedChannel(new ConnectionCloseHandler());
        HttpRequest old = new DefaultHttpRequest(HttpVersion.HTTP_1_0, HttpMethod.GET, "/");
        HttpUtil.setKeepAlive(old, true);
        connection.writeInbound(old, LastHttpContent.EMPTY_LAST_CONTENT);
        HttpResponse response = new DefaultHttpResponse(HttpVersion.HTTP_1_1, HttpResponseStatus.OK);
        HttpUtil.setTransferEncodingChunked(response, true);
        connection.writeOutbound(response);
        assertThat(HttpUtil.isTransferEncodingChunked(response)).isFalse();
        assertThat(HttpUtil.isKeepAlive(response)).isFalse();
        assertThat(connection.isOpen()).isTrue();
        connection.writeOutbound(LastHttpContent.EMPTY_LAST_CONTENT);
        assertThat(connection.isOpen()).isFalse();
        connection.finishAndReleaseAll();
    }

    private static HttpRequest request() {
        return new DefaultHttpRequest(HttpVersion.HTTP_1_1, HttpMethod.GET, "/");
    }

    private static final class ImmediateResponder extends ChannelInboundHandlerAdapter {

        @Override
        public void channelRead(ChannelHandlerContext context, Object message) {
            ReferenceCountUtil.release(message);
            if (message instanceof HttpRequest) {
                var _ = context.writeAndFlush(
                        new DefaultFullHttpResponse(HttpVersion.HTTP_1_1, HttpResponseStatus.NOT_FOUND));
            }
        }
    }
}
