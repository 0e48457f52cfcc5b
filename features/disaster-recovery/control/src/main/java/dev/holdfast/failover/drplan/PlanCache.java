package dev.holdfast.failover.drplan;

import dev.holdfast.failover.drplan.model.DrPlan;
import dev.holdfast.model.id.Revision;
import dev.holdfast.platform.store.ClusterStateStore;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The stored plans, read again only when the store has changed. Thread-safe. */
public final class PlanCache {

    private record Entry(Revision revision, long connectionCount, List<DrPlan> plans) {}

    private final ClusterStateStore store;
    private final Supplier<Revision> revision;
    private volatile @Nullable Entry cached;

    /**
     * Creates an empty cache.
     *
     * @param revision supplies the latest known revision without querying the store
     */
    public PlanCache(ClusterStateStore store, Supplier<Revision> revision) {
        this.store = store;
        this.revision = revision;
    }

    public List<DrPlan> plans() {
        Revision latest = revision.get();
        long connectionCount = store.connectionCount();
        Entry entry = cached;
        if (entry == null || !entry.revision().equals(latest) || entry.connectionCount() != connectionCount) {
            entry = new Entry(latest, connectionCount, store.read(view -> view.resources(DrPlan.TYPE)));
            cached = entry;
        }
        return entry.plans();
    }
}
