package dev.holdfast.platform.store;

import dev.holdfast.api.agent.AgentAddress;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.Revision;
import dev.holdfast.model.network.Endpoint;
import dev.holdfast.platform.client.SharedTokenAgents;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The agents that were declared when the store was migrated from version 0.1.0, and those of the store itself, which only
 * the configuration can name. Thread-safe.
 */
public final class StoredSharedTokenAgents implements SharedTokenAgents {

    private static final Logger log = LoggerFactory.getLogger(StoredSharedTokenAgents.class);

    /** Only a migration writes these. */
    private static final ResourceType<Entry> TYPE = ResourceType.of(
            "shared-token-agent",
            Entry.class,
            entry -> List.of(entry.identity()),
            Entry::version,
            (entry, version) -> new Entry(entry.identity(), entry.endpoint(), version));

    private final Supplier<ClusterStateStore> store;
    private volatile @Nullable List<Entry> entries;

    record Entry(String identity, Optional<Endpoint> endpoint, Revision version) {}

    public StoredSharedTokenAgents(Supplier<ClusterStateStore> store) {
        this.store = store;
    }

    @Override
    public boolean contains(AgentAddress agent) {
        if (agent instanceof AgentAddress.OfNode node && node.cluster().equals(ClusterId.STORE)) {
            return true;
        }
        return load().stream()
                .anyMatch(entry -> entry.identity().equals(agent.identity())
                        && entry.endpoint().stream().allMatch(agent.endpoint()::equals));
    }

    private List<Entry> load() {
        List<Entry> known = entries;
        if (known != null) {
            return known;
        }
        try {
            List<Entry> stored = store.get().read(view -> view.resources(TYPE));
            entries = stored;
            return stored;
        } catch (StoreException e) {
            log.warn("Cannot find out which agents have the token of version 0.1.0: {}", e.getMessage());
            return List.of();
        }
    }
}
