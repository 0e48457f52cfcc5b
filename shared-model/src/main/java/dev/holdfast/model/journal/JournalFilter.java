package dev.holdfast.model.journal;

import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.id.RegionId;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;

/**
 * A filter for journal events. Empty fields match all events. {@code from} is inclusive and {@code to} is exclusive.
 */
@RecordBuilder
public record JournalFilter(
        Set<? extends JournalEventType> types,
        Optional<RegionId> region,
        Optional<ClusterId> cluster,
        Optional<NodeId> node,
        Optional<String> actor,
        Optional<Instant> from,
        Optional<Instant> to)
        implements JournalFilterBuilder.With {

    public static final JournalFilter ALL =
            JournalFilterBuilder.builder().types(Set.of()).build();

    public JournalFilter {
        types = Set.copyOf(types);
    }

    /** Returns a filter for events of the given types in one cluster, or in all clusters if it is empty. */
    public static JournalFilter of(Set<? extends JournalEventType> types, Optional<ClusterId> cluster) {
        return ALL.withTypes(types).withCluster(cluster);
    }

    public boolean matches(JournalEvent event) {
        JournalEntry entry = event.entry();
        return (types.isEmpty() || types.stream().anyMatch(entry::hasType))
                && (region.isEmpty() || region.equals(entry.region()))
                && (cluster.isEmpty() || cluster.equals(entry.cluster()))
                && (node.isEmpty() || node.equals(entry.node()))
                && (actor.isEmpty() || actor.get().equals(entry.actor()))
                && (from.isEmpty() || !event.at().isBefore(from.get()))
                && (to.isEmpty() || event.at().isBefore(to.get()));
    }
}
