package dev.holdfast.gateway.tcp;

import java.time.Duration;

/**
 * Holds back new connections while it is uncertain whether the primary accepts clients, until its agent confirms that
 * it does. A server that is still starting accepts TCP connections but returns an error to the client. Thread-safe.
 */
final class PrimaryReadinessGate {

    /** An agent may take this long to notice that its server has stopped, so an earlier positive result is ignored. */
    static final Duration AGENT_DETECTION_DELAY = Duration.ofMillis(100);

    /** When a client ends its session normally, the server closes the connection much sooner than this. */
    static final Duration CLIENT_IDLE_THRESHOLD = Duration.ofMillis(100);

    private volatile boolean closed;
    private long closedAt;

    boolean isClosed() {
        return closed;
    }

    synchronized void close(long now) {
        if (!closed) {
            closedAt = now;
            closed = true;
        }
    }

    /**
     * Handles a connection that the node closed first. That is normal after a Terminate message or a wrong password,
     * but after the client has been idle it may mean that the server has stopped.
     */
    void onNodeDisconnect(long now, long lastClientDataAt) {
        if (now - lastClientDataAt >= CLIENT_IDLE_THRESHOLD.toNanos()) {
            close(now);
        }
    }

    /** Handles the result of a probe that was sent at {@code probedAt}. */
    synchronized void onProbeResult(long probedAt, boolean ready) {
        if (!ready) {
            close(probedAt);
        } else if (closed && probedAt - closedAt >= AGENT_DETECTION_DELAY.toNanos()) {
            closed = false;
        }
    }

    /** Opens the gate because the route now points to a different node. */
    synchronized void reset() {
        closed = false;
    }
}
