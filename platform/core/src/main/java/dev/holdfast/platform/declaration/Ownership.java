package dev.holdfast.platform.declaration;

import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.RegionId;
import dev.holdfast.model.id.Revision;
import dev.holdfast.platform.store.ResourceKey;
import dev.holdfast.platform.store.ResourceType;
import java.util.List;
import java.util.Optional;

/**
 * Records that a set of manifests declares a resource, and may therefore prune it. It is deleted with the resource, so
 * it never applies to a later one with the same ID.
 *
 * @param kind {@link #REGION}, {@link #CLUSTER}, or the kind of a {@link ResourceType} whose key is its ID
 * @param owner names the set of manifests
 */
public record Ownership(String kind, String id, String owner, Revision version) {

    public static final String REGION = "region";
    public static final String CLUSTER = "cluster";

    public static final ResourceType<Ownership> TYPE = new ResourceType<>(
            "ownership",
            Ownership.class,
            ownership -> List.of(ownership.kind(), ownership.id()),
            Ownership::version,
            (ownership, version) -> new Ownership(ownership.kind(), ownership.id(), ownership.owner(), version),
            ownership -> ownership.idIfKind(CLUSTER).map(ClusterId::new),
            ownership -> ownership.idIfKind(REGION).map(RegionId::new),
            Ownership::parent);

    private Optional<String> idIfKind(String expected) {
        return kind.equals(expected) ? Optional.of(id) : Optional.empty();
    }

    private Optional<ResourceType.Id> parent() {
        return kind.equals(REGION) || kind.equals(CLUSTER)
                ? Optional.empty()
                : Optional.of(new ResourceType.Id(kind, ResourceKey.of(id)));
    }
}
