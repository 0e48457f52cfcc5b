package dev.holdfast.gateway.http.transport;

import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPromise;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpStatusClass;
import io.netty.handler.codec.http.LastHttpContent;
import io.netty.handler.timeout.IdleStateEvent;
import io.netty.handler.timeout.IdleStateHandler;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Closes a client connection if a started response or an open WebSocket transfers no data within the timeout, because
 * the node or the client is frozen or gone. Installed next to the HTTP codec of each connection.
 */
final class IdleTimeoutHandler extends IdleStateHandler {

    private static final Logger log = LoggerFactory.getLogger(IdleTimeoutHandler.class);

    /** The number of in-flight responses and open WebSockets. */
    private int inFlight;

    IdleTimeoutHandler(Duration timeout) {
        // Partial progress of a write to a slow client counts as activity.
        super(true, 0, 0, timeout.toMillis(), TimeUnit.MILLISECONDS);
    }

    @Override
    public void write(ChannelHandlerContext context, Object message, ChannelPromise promise) throws Exception {
        ChannelPromise sent = promise.unvoid();
        boolean upgrade = false;
        if (message instanceof HttpResponse response) {
            upgrade = response.status().equals(HttpResponseStatus.SWITCHING_PROTOCOLS);
            inFlight += upgrade || response.status().codeClass() != HttpStatusClass.INFORMATIONAL ? 1 : 0;
        }
        if (message instanceof LastHttpContent last && !upgrade && !isInformational(last)) {
            var _ = sent.addListener(written -> inFlight--);
        }
        super.write(context, message, sent);
    }

    /** Returns whether a final response has begun and not ended. */
    boolean isResponding() {
        return inFlight > 0;
    }

    private static boolean isInformational(LastHttpContent last) {
        return last instanceof HttpResponse response && response.status().codeClass() == HttpStatusClass.INFORMATIONAL;
    }

    @Override
    protected void channelIdle(ChannelHandlerContext context, IdleStateEvent event) {
        if (inFlight > 0) {
            log.debug("Closing {}: stream idle timeout expired", context.channel());
            var _ = context.close();
        }
    }
}
