package dev.holdfast.health.notification;

import dev.holdfast.health.notification.Subscriber.CaughtUp;
import dev.holdfast.health.notification.Subscriber.Failed;
import dev.holdfast.health.notification.Subscriber.Outcome;
import dev.holdfast.health.notification.Subscriber.Pending;
import dev.holdfast.model.id.Revision;
import dev.holdfast.platform.reconciler.ControllerOptions;
import dev.holdfast.platform.reconciler.ReconcileContext;
import dev.holdfast.platform.reconciler.Reconciler;
import dev.holdfast.platform.store.ClusterStateStore;
import dev.holdfast.platform.store.Lease;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Delivers changes to each subscriber, in order and at least once. A subscriber's cursor in the store advances only
 * under its lease, so another replica resumes where a killed one stopped.
 */
public final class CursorDelivery implements Reconciler<String> {

    private final ControllerOptions options;
    private final ClusterStateStore store;
    private final Map<String, Subscription> subscriptions;
    private final Duration pollInterval;

    /** @param pollInterval how often the latest revision is checked, which does not query the store */
    public CursorDelivery(
            ControllerOptions options,
            ClusterStateStore store,
            List<? extends Subscriber> subscribers,
            Duration pollInterval) {
        this.options = options;
        this.store = store;
        this.subscriptions =
                subscribers.stream().collect(Collectors.toUnmodifiableMap(Subscriber::name, Subscription::new));
        this.pollInterval = pollInterval;
    }

    @Override
    public ControllerOptions options() {
        return options;
    }

    @Override
    public Set<String> keys() {
        return subscriptions.keySet();
    }

    @Override
    public Optional<String> leaseName(String name) {
        return Optional.of(name);
    }

    @Override
    public Duration reconcile(String name, ReconcileContext context) {
        try {
            return switch (deliver(name, context.lease())) {
                case CaughtUp _ -> pollInterval;
                case Pending(Duration delay) -> delay;
                case Failed _ -> context.backOff();
            };
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return pollInterval;
        }
    }

    @Override
    public void release(String name) {
        Objects.requireNonNull(subscriptions.get(name)).subscriber.release();
    }

    Outcome deliver(String name, Lease lease) throws InterruptedException {
        return Objects.requireNonNull(subscriptions.get(name)).deliver(lease);
    }

    /** Includes the connection count, because a restored store can have the same revision. */
    private record StoreVersion(long connectionCount, Revision revision) {}

    private record StoredCursor(ClusterStateStore store, String name, Lease lease, Revision position)
            implements Subscriber.Cursor {

        @Override
        public void advance(Revision to) {
            if (to.isAfter(position)) {
                store.change(change -> {
                    change.requireLease(lease);
                    change.advanceCursor(name, to);
                    return to;
                });
            }
        }
    }

    private final class Subscription {

        private final Subscriber subscriber;
        private @Nullable StoreVersion caughtUpAt;

        /** The store cannot distinguish a cursor at the start of the journal from a missing one. */
        private boolean registeredAtStart;

        Subscription(Subscriber subscriber) {
            this.subscriber = subscriber;
        }

        Outcome deliver(Lease lease) throws InterruptedException {
            StoreVersion latest =
                    new StoreVersion(store.connectionCount(), store.awaitChangeAfter(Revision.NONE, Duration.ZERO));
            if (latest.equals(caughtUpAt) && !subscriber.needsRefresh()) {
                return new CaughtUp(latest.revision());
            }
            caughtUpAt = null;
            Outcome outcome =
                    subscriber.deliver(new StoredCursor(store, subscriber.name(), lease, loadPosition(lease)));
            if (outcome instanceof CaughtUp(Revision revision)) {
                caughtUpAt = new StoreVersion(latest.connectionCount(), revision);
            }
            return outcome;
        }

        private Revision loadPosition(Lease lease) {
            Revision stored = store.read(view -> view.cursor(subscriber.name()));
            if (!stored.equals(Revision.NONE) || registeredAtStart) {
                return stored;
            }
            Revision start = store.change(change -> {
                change.requireLease(lease);
                Revision first = subscriber.register(change);
                change.advanceCursor(subscriber.name(), first);
                return first;
            });
            registeredAtStart = start.equals(Revision.NONE);
            return start;
        }
    }
}
