package dev.holdfast.agent.lease;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Limits how long the server may run as the primary. A lease is granted to one agent process and measured by the boot
 * clock, so it expires on time even if the agent is paused, suspended, restarted or dead. Thread-safe.
 */
public final class PrimaryLease {

    /**
     * The agent starts to stop the server this long before expiry, so that no process remains when the lease expires.
     * If the agent fails to do so, the watchdog kills the server at expiry.
     */
    static final Duration STOP_MARGIN = Duration.ofMillis(300);

    private static final Logger log = LoggerFactory.getLogger(PrimaryLease.class);

    private final BootClock clock;
    private final LeaseFile file;
    private final LeaseWatchdog watchdog;
    private final String instance;
    private final Duration startedAt;
    private Optional<Duration> expiry;

    /**
     * Loads the existing lease, if any.
     *
     * @param directory the agent's state directory
     * @param data the server's data directory
     * @param instance changes with each start of the agent
     * @throws IOException if the lease file exists but cannot be read. A malformed file counts as no lease
     */
    public PrimaryLease(BootClock clock, Path directory, Path data, String instance) throws IOException {
        this.clock = clock;
        this.file = new LeaseFile(directory.resolve("lease"));
        this.watchdog = new LeaseWatchdog(directory, file.path(), data);
        this.instance = instance;
        this.startedAt = clock.now();
        this.expiry = file.read(clock.bootId());
    }

    /** Returns the ID of this agent process. */
    public String instanceId() {
        return instance;
    }

    /** Returns the time since the agent started, including suspend. Leases are granted on this clock. */
    public Duration uptime() {
        return clock.now().minus(startedAt);
    }

    /**
     * Acquires or extends the lease, and never shortens it. On return, the lease is in effect and the watchdog is
     * running.
     *
     * @param grantee the agent process that the lease was granted to
     * @param until the expiry, as an {@link #uptime} value
     * @throws IOException if the lease was granted to another agent process, has already expired or cannot be written,
     *     which leaves the expiry unchanged; or if the watchdog cannot be started after the lease has taken effect
     */
    public synchronized void acquire(String grantee, Duration until) throws IOException {
        if (!grantee.equals(instance)) {
            throw new IOException("the lease was granted to a previous agent process");
        }
        Duration next = startedAt.plus(until);
        if (next.compareTo(clock.now()) <= 0) {
            throw new IOException("the lease expired before it arrived");
        }
        if (expiry.filter(current -> current.compareTo(next) >= 0).isEmpty()) {
            file.write(clock.bootId(), next);
            expiry = Optional.of(next);
        }
        watchdog.ensureRunning();
    }

    /**
     * Starts the watchdog if a lease is in effect and the watchdog is not running.
     *
     * @throws IOException if its script or PID file cannot be accessed, or its process cannot be started
     */
    public synchronized void ensureWatchdog() throws IOException {
        if (remainingTime().isPositive()) {
            watchdog.ensureRunning();
        }
    }

    /**
     * Releases the lease, which makes the watchdog exit.
     *
     * @throws IOException if the lease file cannot be deleted; the lease and the watchdog then remain in effect
     */
    public synchronized void release() throws IOException {
        if (expiry.isPresent()) {
            file.delete();
            expiry = Optional.empty();
            log.info("Released the primary lease, which is no longer required");
        }
    }

    /** Returns the remaining time, or zero if the lease has expired or was never acquired. */
    public synchronized Duration remainingTime() {
        Duration remaining = expiry.map(until -> until.minus(clock.now())).orElse(Duration.ZERO);
        return remaining.isNegative() ? Duration.ZERO : remaining;
    }

    /** Returns whether the server may run as the primary, which ends {@link #STOP_MARGIN} before expiry. */
    public boolean isValid() {
        return remainingTime().compareTo(STOP_MARGIN) > 0;
    }
}
