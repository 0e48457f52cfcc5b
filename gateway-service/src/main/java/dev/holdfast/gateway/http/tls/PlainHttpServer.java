package dev.holdfast.gateway.http.tls;

import org.springframework.beans.factory.DisposableBean;
import org.springframework.boot.web.server.WebServer;
import org.springframework.boot.web.server.context.WebServerApplicationContext;
import org.springframework.context.SmartLifecycle;

/** Runs the plain HTTP port beside a TLS data port, and lets its in-flight requests finish at shutdown. */
public final class PlainHttpServer implements SmartLifecycle, DisposableBean {

    private final WebServer server;
    private volatile boolean running;

    public PlainHttpServer(WebServer server) {
        this.server = server;
    }

    /** Returns the bound port, which is an ephemeral port if 0 was configured. */
    public int port() {
        return server.getPort();
    }

    /** Both ports drain at the same time. */
    @Override
    public int getPhase() {
        return WebServerApplicationContext.GRACEFUL_SHUTDOWN_PHASE;
    }

    @Override
    public void start() {
        server.start();
        running = true;
    }

    @Override
    public void stop(Runnable callback) {
        running = false;
        server.shutDownGracefully(result -> callback.run());
    }

    @Override
    public void stop() {
        running = false;
        server.stop();
    }

    @Override
    public void destroy() {
        stop();
    }

    @Override
    public boolean isRunning() {
        return running;
    }
}
