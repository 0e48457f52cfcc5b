package dev.holdfast.health.notification;

import dev.holdfast.health.notification.NotificationSettings.Webhook;
import dev.holdfast.model.id.Revision;
import dev.holdfast.model.journal.EventType;
import dev.holdfast.model.journal.JournalEntry;
import dev.holdfast.model.journal.JournalEvent;
import dev.holdfast.model.topology.Node;
import dev.holdfast.platform.store.ClusterStateStore;
import dev.holdfast.platform.store.Lease;
import io.github.resilience4j.core.IntervalFunction;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Delivers journal events to one webhook, in order and at least once. The cursor is persisted in the store and advances
 * only under the lease, so another replica can resume from it. Not thread-safe.
 */
final class WebhookDelivery {

    private static final Logger log = LoggerFactory.getLogger(WebhookDelivery.class);

    private static final int BATCH_SIZE = 200;

    private static final IntervalFunction BACKOFF =
            IntervalFunction.ofExponentialBackoff(Duration.ofMillis(500), 2, Duration.ofMinutes(1));

    private final Webhook webhook;
    private final ClusterStateStore store;
    private final WebhookSender sender;
    private final Duration maxRetryDuration;
    private final LongSupplier nanoClock;
    private final Counter delivered;
    private final Counter failed;
    private final Counter aborted;

    /** Cached because the store cannot distinguish a cursor at the start of an empty journal from a missing one. */
    @Nullable
    private Revision initialCursor;

    private Revision failingRevision = Revision.NONE;
    private long failingSince;
    private int failures;

    /** The state of the store when no event was pending. */
    private Optional<StoreVersion> caughtUpAt = Optional.empty();

    /** Includes the connection count, because a restored store can have the same revision. */
    private record StoreVersion(long connectionCount, Revision revision) {}

    WebhookDelivery(
            Webhook webhook,
            ClusterStateStore store,
            WebhookSender sender,
            Duration maxRetryDuration,
            LongSupplier nanoClock,
            MeterRegistry meters) {
        this.webhook = webhook;
        this.store = store;
        this.sender = sender;
        this.maxRetryDuration = maxRetryDuration;
        this.nanoClock = nanoClock;
        this.delivered = registerCounter(meters, "delivered");
        this.failed = registerCounter(meters, "failed");
        this.aborted = registerCounter(meters, "aborted");
        webhook.events().stream()
                .filter(name -> EventType.of(name) == EventType.UNKNOWN)
                .forEach(name -> log.warn(
                        "webhook {}: {} is not a built-in event type; check its spelling", webhook.origin(), name));
    }

    Webhook webhook() {
        return webhook;
    }

    /**
     * Makes at most one delivery attempt, so that the lease is checked between attempts. Does not query the store if it
     * is unchanged since all events were delivered.
     *
     * @return the delay before the next attempt; zero if more events may be pending, and empty if all were delivered
     * @throws dev.holdfast.platform.store.LeaseLostException if another replica has acquired the lease
     */
    Optional<Duration> deliver(Lease lease) throws InterruptedException {
        if (caughtUpAt.isPresent() && caughtUpAt.get().equals(latestVersion())) {
            return Optional.empty();
        }
        caughtUpAt = Optional.empty();
        long connectionCount = store.connectionCount();
        Revision cursor = loadCursor(lease);
        Optional<List<JournalEvent>> events = store.read(view -> view.eventsAfter(cursor, BATCH_SIZE));
        if (events.isEmpty()) {
            Revision latest = store.read(view -> view.revision());
            log.error(
                    "webhook {}: events after revision {} were pruned before delivery; continuing from revision {}",
                    webhook.origin(),
                    cursor,
                    latest);
            aborted.increment();
            advanceCursor(lease, cursor, latest);
            return Optional.of(Duration.ZERO);
        }
        Revision processed = cursor;
        for (JournalEvent event : events.get()) {
            if (matchesFilter(event.entry())) {
                Optional<Duration> retry = attemptDelivery(event);
                advanceCursor(lease, cursor, retry.isPresent() ? processed : event.revision());
                return Optional.of(retry.orElse(Duration.ZERO));
            }
            processed = event.revision();
        }
        advanceCursor(lease, cursor, processed);
        if (events.get().size() == BATCH_SIZE) {
            return Optional.of(Duration.ZERO);
        }
        caughtUpAt = Optional.of(new StoreVersion(connectionCount, processed));
        return Optional.empty();
    }

    private StoreVersion latestVersion() throws InterruptedException {
        return new StoreVersion(store.connectionCount(), store.awaitChangeAfter(Revision.NONE, Duration.ZERO));
    }

    /** A node that has since been deleted has no region. */
    private boolean matchesFilter(JournalEntry entry) {
        return webhook.events().contains(entry.typeName())
                && (webhook.regions().isEmpty()
                        || entry.region()
                                .or(() -> entry.node()
                                        .flatMap(id -> store.read(view -> view.node(id)))
                                        .map(Node::region))
                                .map(webhook.regions()::contains)
                                .orElse(true));
    }

    /** Returns the revision to resume from. A new webhook starts at the latest event. */
    private Revision loadCursor(Lease lease) {
        Revision stored = store.read(view -> view.cursor(webhook.consumerId()));
        if (!stored.equals(Revision.NONE)) {
            return stored;
        }
        if (initialCursor == null) {
            initialCursor = store.change(change -> {
                change.requireLease(lease);
                change.advanceCursor(webhook.consumerId(), change.revision());
                return change.revision();
            });
            log.info("webhook {}: registered; sending events after revision {}", webhook.origin(), initialCursor);
        }
        return initialCursor;
    }

    /** Sends the event. Returns the retry delay, or empty if the event was delivered or dropped. */
    private Optional<Duration> attemptDelivery(JournalEvent event) throws InterruptedException {
        Optional<String> failure = sender.send(webhook, event);
        if (failure.isEmpty()) {
            if (failures > 0) {
                log.info(
                        "webhook {}: revision {} delivered after {} failures",
                        webhook.origin(),
                        event.revision(),
                        failures);
            }
            failures = 0;
            failingRevision = Revision.NONE;
            delivered.increment();
            return Optional.empty();
        }
        failed.increment();
        long now = nanoClock.getAsLong();
        if (!failingRevision.equals(event.revision())) {
            failingRevision = event.revision();
            failingSince = now;
            failures = 0;
        }
        failures++;
        if (now - failingSince >= maxRetryDuration.toNanos()) {
            log.error(
                    "webhook {}: dropped revision {} ({}) after {} failures in {}; last error: {}",
                    webhook.origin(),
                    event.revision(),
                    event.entry().message(),
                    failures,
                    maxRetryDuration,
                    failure.get());
            aborted.increment();
            return Optional.empty();
        }
        Duration delay = Duration.ofMillis(BACKOFF.apply(failures));
        log.warn(
                "webhook {}: delivery of revision {} failed: {}; retrying in {}",
                webhook.origin(),
                event.revision(),
                failure.get(),
                delay);
        return Optional.of(delay);
    }

    private void advanceCursor(Lease lease, Revision from, Revision to) {
        if (!to.isAfter(from)) {
            return;
        }
        store.change(change -> {
            change.requireLease(lease);
            change.advanceCursor(webhook.consumerId(), to);
            return to;
        });
    }

    private Counter registerCounter(MeterRegistry meters, String result) {
        return Counter.builder("holdfast.notifications")
                .description("Deliveries by webhook host. Results: delivered, failed (retried later), aborted")
                .tag("webhook", webhook.origin())
                .tag("result", result)
                .register(meters);
    }
}
