package dev.holdfast.platform.lifecycle;

import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/** Tells background threads to stop, and ends their waits early. Thread-safe. */
public final class StopSignal {

    private final CountDownLatch stopped = new CountDownLatch(1);

    /** Ends all current and future waits. */
    public void stop() {
        stopped.countDown();
    }

    /**
     * Waits for the signal.
     *
     * @return false if the timeout elapsed; true if the signal was given or the thread was interrupted, in which case
     *     it keeps its interrupt status
     */
    public boolean await(Duration timeout) {
        try {
            return stopped.await(timeout.toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return true;
        }
    }
}
