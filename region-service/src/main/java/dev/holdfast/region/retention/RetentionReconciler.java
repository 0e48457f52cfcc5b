package dev.holdfast.region.retention;

import dev.holdfast.platform.reconciler.ControllerOptions;
import dev.holdfast.platform.reconciler.ReconcileContext;
import dev.holdfast.platform.reconciler.Reconciler;
import dev.holdfast.platform.store.StoreRetention;
import java.time.Duration;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Component;

/** Periodically prunes expired rows from the store, on one replica at a time. */
@Component
final class RetentionReconciler implements Reconciler<String> {

    private static final String NAME = "retention";

    private static final Logger log = LoggerFactory.getLogger(RetentionReconciler.class);

    /** Gives a newly started service time to begin serving first. */
    private static final Duration INITIAL_DELAY = Duration.ofMinutes(1);

    private final StoreRetention store;
    private final RetentionSettings settings;
    private boolean started;

    RetentionReconciler(StoreRetention store, RetentionSettings settings) {
        this.store = store;
        this.settings = settings;
    }

    @Override
    public ControllerOptions options() {
        return new ControllerOptions(NAME, 1, Duration.ofMinutes(1), Duration.ofMinutes(1));
    }

    @Override
    public Set<String> keys() {
        return Set.of(NAME);
    }

    @Override
    public Duration reconcile(String key, ReconcileContext context) {
        if (!started) {
            started = true;
            return INITIAL_DELAY;
        }
        long deleted = store.prune(settings.journal(), settings.idempotencyKeys(), settings.operations());
        log.info("retention deleted {} expired rows", deleted);
        return settings.interval();
    }
}
