package dev.holdfast.health.notification;

import dev.holdfast.health.notification.NotificationSettings.Webhook;
import dev.holdfast.model.id.Revision;
import dev.holdfast.model.journal.EventType;
import dev.holdfast.model.journal.JournalEntry;
import dev.holdfast.model.journal.JournalEvent;
import dev.holdfast.model.topology.Node;
import dev.holdfast.platform.store.ClusterStateStore;
import dev.holdfast.platform.store.StateChange;
import io.github.resilience4j.core.IntervalFunction;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Sends the matching journal events to one webhook. An event is dropped if its delivery fails for too long. */
final class JournalSubscriber implements Subscriber {

    private static final Logger log = LoggerFactory.getLogger(JournalSubscriber.class);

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

    private Revision failingRevision = Revision.NONE;
    private long failingSince;
    private int failures;

    JournalSubscriber(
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

    @Override
    public String name() {
        return webhook.consumerId();
    }

    /** A new webhook starts at the latest event. */
    @Override
    public Revision register(StateChange change) {
        Revision latest = change.revision();
        change.afterCommit(
                () -> log.info("webhook {}: registered; sending events after revision {}", webhook.origin(), latest));
        return latest;
    }

    @Override
    public Outcome deliver(Cursor cursor) throws InterruptedException {
        Optional<List<JournalEvent>> events = store.read(view -> view.eventsAfter(cursor.position(), BATCH_SIZE));
        if (events.isEmpty()) {
            Revision latest = store.read(view -> view.revision());
            log.error(
                    "webhook {}: events after revision {} were pruned before delivery; continuing from revision {}",
                    webhook.origin(),
                    cursor.position(),
                    latest);
            aborted.increment();
            cursor.advance(latest);
            return new Pending(Duration.ZERO);
        }
        Revision processed = cursor.position();
        for (JournalEvent event : events.get()) {
            if (matchesFilter(event.entry())) {
                Optional<Duration> retry = attemptDelivery(event);
                cursor.advance(retry.isPresent() ? processed : event.revision());
                return new Pending(retry.orElse(Duration.ZERO));
            }
            processed = event.revision();
        }
        cursor.advance(processed);
        return events.get().size() == BATCH_SIZE ? new Pending(Duration.ZERO) : new CaughtUp(processed);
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

    private Counter registerCounter(MeterRegistry meters, String result) {
        return Counter.builder("holdfast.notifications")
                .description("Deliveries by webhook host. Results: delivered, failed (retried later), aborted")
                .tag("webhook", webhook.origin())
                .tag("result", result)
                .register(meters);
    }
}
