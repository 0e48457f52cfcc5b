package dev.holdfast.platform.store;

import static java.util.Objects.requireNonNull;

import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.RegionId;
import dev.holdfast.model.id.Revision;
import java.util.Optional;
import tools.jackson.databind.JsonNode;

/**
 * A resource of any {@link ResourceType} in its stored form, for code that does not know the type.
 *
 * @param cluster the cluster that owns the resource, if any; likewise {@code region} and {@code parent}
 * @param document the resource as JSON; must not be modified
 * @param version the revision of the last change, which the document also contains
 */
public record StoredResource(
        ResourceType.Id id,
        Optional<ClusterId> cluster,
        Optional<RegionId> region,
        Optional<ResourceType.Id> parent,
        JsonNode document,
        Revision version) {

    public StoredResource {
        requireNonNull(id, "id");
        requireNonNull(version, "version");
    }

    public StoredResource withDocument(JsonNode newDocument) {
        return new StoredResource(id, cluster, region, parent, newDocument, version);
    }
}
