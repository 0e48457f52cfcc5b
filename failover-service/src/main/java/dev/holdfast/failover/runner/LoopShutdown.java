package dev.holdfast.failover.runner;

import dev.holdfast.platform.store.StoreUnavailableException;
import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Shuts down a loop that holds leases. The loop is interrupted and releases them, so that another replica can take over
 * immediately.
 */
public final class LoopShutdown {

    private static final Logger log = LoggerFactory.getLogger(LoopShutdown.class);

    private static final Duration JOIN_TIMEOUT = Duration.ofSeconds(5);

    private LoopShutdown() {}

    /** Interrupts the loop's thread and waits up to five seconds for it to exit. */
    public static void interruptAndJoin(Thread loop) {
        loop.interrupt();
        try {
            loop.join(JOIN_TIMEOUT);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /**
     * Releases the leases as the last action of the loop's thread. If the store is unavailable, they expire instead.
     */
    public static void releaseLeases(Runnable release) {
        // Clear the interrupt that stopped the loop, so that it does not abort the release.
        boolean interrupted = Thread.interrupted();
        try {
            release.run();
        } catch (StoreUnavailableException e) {
            log.info("failed to release the leases; they will expire", e);
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
