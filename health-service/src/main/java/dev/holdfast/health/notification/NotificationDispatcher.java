package dev.holdfast.health.notification;

import dev.holdfast.model.journal.Revision;
import dev.holdfast.platform.store.ClusterStateStore;
import dev.holdfast.platform.store.Lease;
import dev.holdfast.platform.store.LeaseLostException;
import dev.holdfast.platform.store.Leases;
import dev.holdfast.platform.store.StoreUnavailableException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.SmartLifecycle;

/**
 * Sends events to all webhooks, each from the replica that holds the webhook's lease. Each webhook has its own thread,
 * so an unresponsive receiver does not block the others. That thread also renews the lease, so another replica takes
 * over if it stalls.
 */
final class NotificationDispatcher implements SmartLifecycle {

    private static final Logger log = LoggerFactory.getLogger(NotificationDispatcher.class);

    private static final Duration RETRY_DELAY = Duration.ofSeconds(1);

    private final List<WebhookWorker> workers;
    private final ClusterStateStore store;
    private final Leases leases;
    private final String holder;
    private final Duration leaseDuration;
    private final Duration renewInterval;
    private final ThreadFactory threads;
    private final CountDownLatch stopped = new CountDownLatch(1);
    private final List<Thread> started = new ArrayList<>();
    private volatile boolean running;

    /**
     * Creates a dispatcher.
     *
     * @param leaseDuration must exceed the duration of one delivery, so that a slow receiver does not cause the lease to
     *     expire
     */
    NotificationDispatcher(
            List<WebhookDelivery> deliveries,
            ClusterStateStore store,
            Leases leases,
            String holder,
            Duration leaseDuration,
            ThreadFactory threads) {
        this.workers = deliveries.stream().map(WebhookWorker::new).toList();
        this.store = store;
        this.leases = leases;
        this.holder = holder;
        this.leaseDuration = leaseDuration;
        this.renewInterval = leaseDuration.dividedBy(4);
        this.threads = threads;
    }

    static String leaseName(WebhookDelivery delivery) {
        return "notifications-" + delivery.consumerId();
    }

    @Override
    public void start() {
        running = true;
        workers.forEach(worker -> started.add(threads.newThread(worker::run)));
        started.forEach(Thread::start);
    }

    @Override
    public void stop() {
        running = false;
        stopped.countDown();
        started.forEach(Thread::interrupt);
        try {
            workers.forEach(WebhookWorker::release);
        } catch (StoreUnavailableException e) {
            log.info("could not release the notification leases because the cluster-state store is unreachable; "
                    + "they will expire");
        }
    }

    @Override
    public boolean isRunning() {
        return running;
    }

    private boolean awaitStop(Duration delay) {
        try {
            return stopped.await(delay.toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            return true;
        }
    }

    /** The delivery loop of one webhook. */
    private final class WebhookWorker {

        private final WebhookDelivery delivery;
        private volatile Optional<Lease> lease = Optional.empty();

        WebhookWorker(WebhookDelivery delivery) {
            this.delivery = delivery;
        }

        void run() {
            while (running) {
                Duration pause;
                try {
                    pause = tryAcquireLease() ? deliver() : renewInterval;
                } catch (LeaseLostException e) {
                    log.info(
                            "webhook {}: another replica took over the lease",
                            delivery.webhook().host());
                    pause = renewInterval;
                } catch (StoreUnavailableException e) {
                    pause = RETRY_DELAY;
                } catch (InterruptedException e) {
                    return;
                } catch (RuntimeException e) {
                    log.error(
                            "webhook {}: delivery failed; retrying",
                            delivery.webhook().host(),
                            e);
                    pause = RETRY_DELAY;
                }
                if (awaitStop(pause)) {
                    return;
                }
            }
        }

        void release() {
            lease.ifPresent(leases::release);
        }

        private boolean tryAcquireLease() {
            lease = leases.acquire(leaseName(delivery), holder, leaseDuration);
            return lease.isPresent();
        }

        private Lease renewLease() {
            if (!tryAcquireLease()) {
                throw new LeaseLostException("another replica acquired lease " + leaseName(delivery));
            }
            return lease.orElseThrow();
        }

        /** Delivers pending events, or waits briefly for new ones. Returns the delay before the next call. */
        private Duration deliver() throws InterruptedException {
            Optional<Duration> pause = delivery.deliver(this::renewLease);
            if (pause.isEmpty()) {
                Revision cursor = store.read(view -> view.cursor(delivery.consumerId()));
                store.awaitChangeAfter(cursor, renewInterval);
                return Duration.ZERO;
            }
            // Keep renewing the lease during a long backoff.
            Duration remaining = pause.get();
            while (remaining.compareTo(renewInterval) > 0 && !awaitStop(renewInterval)) {
                renewLease();
                remaining = remaining.minus(renewInterval);
            }
            return remaining;
        }
    }
}
