package dev.holdfast.gateway.shutdown;

import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.ChannelPromise;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpStatusClass;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http2.DefaultHttp2GoAwayFrame;
import io.netty.handler.codec.http2.Http2Error;
import io.netty.handler.codec.http2.Http2StreamChannel;
import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.boot.reactor.netty.NettyServerCustomizer;
import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.core.Ordered;
import reactor.netty.Connection;
import reactor.netty.http.server.HttpServer;
import reactor.netty.http.server.HttpServerState;

/**
 * Drains keep-alive connections before shutdown. Thread-safe.
 *
 * <p>A load balancer stops sending new connections to a terminating gateway, but clients keep using the ones they have.
 * Closing those without notice races with the next request (RFC 9112, section 9.5). During the shutdown delay the
 * gateway therefore fails its readiness probe, keeps serving, and asks each client to reconnect: with {@code
 * Connection: close} in HTTP/1.1, and with a GOAWAY frame in HTTP/2.
 */
public final class ConnectionDrain implements NettyServerCustomizer {

    private static final Logger log = LoggerFactory.getLogger(ConnectionDrain.class);

    private final Duration delay;
    private final Sleeper sleeper;
    private volatile boolean draining;

    /** Blocks the calling thread for a duration. */
    @FunctionalInterface
    public interface Sleeper {
        /**
         * Returns when the duration has passed.
         *
         * @throws InterruptedException if the thread is interrupted before then
         */
        void sleep(Duration duration) throws InterruptedException;
    }

    public ConnectionDrain(ShutdownSettings settings, Sleeper sleeper) {
        this.sleeper = sleeper;
        this.delay = settings.shutdownDelay();
    }

    @Override
    public HttpServer apply(HttpServer server) {
        return server.childObserve((connection, state) -> {
            if (draining && state.equals(HttpServerState.REQUEST_RECEIVED)) {
                requestReconnect(connection);
            }
        });
    }

    /**
     * Makes closing the context block for the shutdown delay, before its child contexts stop their servers. Call this
     * after startup, so that a failed start exits without the delay.
     */
    public void runOnClose(ConfigurableApplicationContext context) {
        context.addApplicationListener(new CloseListener(context));
    }

    private static void requestReconnect(Connection connection) {
        if (connection.channel() instanceof Http2StreamChannel stream) {
            // The highest possible stream ID keeps requests that are already in transit valid (RFC 9113, section 6.8).
            var _ = stream.parent()
                    .writeAndFlush(
                            new DefaultHttp2GoAwayFrame(Http2Error.NO_ERROR).setExtraStreamIds(Integer.MAX_VALUE));
        } else {
            connection.addHandlerLast(new ConnectionCloseHeader());
        }
    }

    private void drain(ConfigurableApplicationContext context) {
        draining = true;
        AvailabilityChangeEvent.publish(context, ReadinessState.REFUSING_TRAFFIC);
        if (delay.isZero()) {
            return;
        }
        log.info("Draining connections for {} ms before shutdown", delay.toMillis());
        try {
            sleeper.sleep(delay);
        } catch (InterruptedException e) {
            // Restoring the interrupt flag would also abort the wait for in-flight requests that follows.
            log.info("The shutdown delay was interrupted");
        }
    }

    private final class CloseListener implements ApplicationListener<ContextClosedEvent>, Ordered {

        private final ConfigurableApplicationContext context;

        CloseListener(ConfigurableApplicationContext context) {
            this.context = context;
        }

        @Override
        public void onApplicationEvent(ContextClosedEvent event) {
            // Events of the child contexts arrive here too.
            if (event.getApplicationContext().equals(context)) {
                drain(context);
            }
        }

        @Override
        public int getOrder() {
            return HIGHEST_PRECEDENCE;
        }
    }

    /** Sets the header last, because forwarding replaces the response headers. Reactor Netty then closes the socket. */
    private static final class ConnectionCloseHeader extends ChannelOutboundHandlerAdapter {

        @Override
        public void write(ChannelHandlerContext context, Object message, ChannelPromise promise) {
            if (message instanceof HttpResponse response
                    && response.status().codeClass() != HttpStatusClass.INFORMATIONAL) {
                HttpUtil.setKeepAlive(response, false);
            }
            var _ = context.write(message, promise);
        }
    }
}
