package dev.holdfast.agent.supervision;

import dev.holdfast.agent.postgres.PostgresException;
import dev.holdfast.agent.postgres.engine.PostgresEngine;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Stops the server when the agent shuts down, if configured. If the agent is killed, the server keeps running. */
public final class ShutdownHandler implements AutoCloseable {

    private static final Logger log = LoggerFactory.getLogger(ShutdownHandler.class);

    private final PostgresEngine engine;
    private final boolean stopsServer;

    public ShutdownHandler(PostgresEngine engine, boolean stopsServer) {
        this.engine = engine;
        this.stopsServer = stopsServer;
    }

    @Override
    public void close() {
        if (!stopsServer || !engine.localServer().isRunning()) {
            return;
        }
        try {
            log.info("Stopping PostgreSQL, because holdfast.agent.stop-with-agent is set");
            engine.localServer().stop();
        } catch (PostgresException e) {
            log.error("Cannot stop PostgreSQL during agent shutdown; it is still running", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
