package dev.holdfast.platform.web;

import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import jdk.management.VirtualThreadSchedulerMXBean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Protects a service against a stall of the virtual thread scheduler.
 *
 * <p>On JDK 25, a pinned virtual thread keeps its carrier while it waits (JEP 491). If that happens to all carriers,
 * no virtual thread may ever run again. The process then answers no request and polls no agent, but its platform
 * threads still renew its leases, so no other replica takes over.
 */
public final class VirtualThreadWatchdog {

    private static final Logger log = LoggerFactory.getLogger(VirtualThreadWatchdog.class);

    /** The default is one carrier per CPU, which a few pinned threads exhaust. Carriers are started on demand. */
    private static final int MIN_CARRIERS = 32;

    private static final Duration CHECK_INTERVAL = Duration.ofSeconds(1);

    /** Checks are counted instead of time, so that a process that was suspended does not appear stalled. */
    static final int MAX_MISSED_CHECKS = 60;

    /** {@code EX_SOFTWARE} in sysexits.h. */
    private static final int EXIT_STATUS = 70;

    private static final AtomicBoolean INSTALLED = new AtomicBoolean();

    private final Executor scheduler;
    private final AtomicBoolean probeCompleted = new AtomicBoolean(true);
    private int missedChecks;

    VirtualThreadWatchdog(Executor scheduler) {
        this.scheduler = scheduler;
    }

    /**
     * Allows at least 32 carriers, and halts the JVM with status 70 if a new virtual thread does not run within a
     * minute. Further calls have no effect.
     */
    public static void install() {
        if (INSTALLED.getAndSet(true)) {
            return;
        }
        VirtualThreadSchedulerMXBean carriers = ManagementFactory.getPlatformMXBean(VirtualThreadSchedulerMXBean.class);
        carriers.setParallelism(Math.max(carriers.getParallelism(), MIN_CARRIERS));
        VirtualThreadWatchdog watchdog = new VirtualThreadWatchdog(Thread::startVirtualThread);
        Thread report =
                Thread.ofPlatform().unstarted(() -> log.error("No virtual thread has started for a minute; exiting"));
        ThreadFactory threads =
                Thread.ofPlatform().name("virtual-thread-watchdog").daemon().factory();
        var _ = Executors.newSingleThreadScheduledExecutor(threads)
                .scheduleWithFixedDelay(
                        () -> watchdog.haltIfStalled(report), 0, CHECK_INTERVAL.toMillis(), TimeUnit.MILLISECONDS);
    }

    /** Performs one check, and returns whether the scheduler is still considered to be running. */
    boolean check() {
        if (!probeCompleted.getAndSet(false)) {
            return ++missedChecks < MAX_MISSED_CHECKS;
        }
        missedChecks = 0;
        scheduler.execute(() -> probeCompleted.set(true));
        return true;
    }

    /** Skips the shutdown hooks and logs on another thread, because both can wait for the stalled threads. */
    private void haltIfStalled(Thread report) {
        if (check()) {
            return;
        }
        try {
            report.start();
            report.join(CHECK_INTERVAL.toMillis());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            Runtime.getRuntime().halt(EXIT_STATUS);
        }
    }
}
