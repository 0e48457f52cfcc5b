package dev.holdfast.gateway.tls;

import io.netty.handler.codec.http.HttpHeaderNames;
import java.time.Duration;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.reactivestreams.Publisher;
import org.springframework.context.SmartLifecycle;
import reactor.netty.DisposableServer;
import reactor.netty.http.server.HttpServer;
import reactor.netty.http.server.HttpServerRequest;
import reactor.netty.http.server.HttpServerResponse;

/** Serves a plain HTTP port that redirects every request to the same URL with HTTPS on the default port. */
public final class HttpsRedirect implements SmartLifecycle {

    /** The timeout for opening or closing the port, which is normally immediate. */
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    /** Unlike 301, this status preserves the method and body. */
    private static final int PERMANENT_REDIRECT = 308;

    private final HttpServer server;
    private volatile @Nullable DisposableServer running;

    /** @param server configured with the address, the port, and the limits of the data port */
    public HttpsRedirect(HttpServer server) {
        this.server = server;
    }

    @Override
    public void start() {
        running = server.handle(HttpsRedirect::redirect).bindNow(TIMEOUT);
    }

    private static Publisher<Void> redirect(HttpServerRequest request, HttpServerResponse response) {
        String host = Objects.requireNonNullElse(request.requestHeaders().get(HttpHeaderNames.HOST), "");
        int port = host.indexOf(':', host.indexOf(']') + 1);
        String name = port < 0 ? host : host.substring(0, port);
        return response.status(PERMANENT_REDIRECT)
                .header(HttpHeaderNames.LOCATION, "https://" + name + request.uri())
                .header(HttpHeaderNames.CONTENT_LENGTH, "0")
                .send();
    }

    /** Returns the bound port, which is an ephemeral port if 0 was configured. */
    public int port() {
        return Objects.requireNonNull(running, "the redirect port is not open").port();
    }

    @Override
    public void stop() {
        DisposableServer open = running;
        if (open != null) {
            open.disposeNow(TIMEOUT);
            running = null;
        }
    }

    @Override
    public boolean isRunning() {
        return running != null;
    }
}
