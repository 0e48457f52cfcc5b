package dev.holdfast.region.topology;

import dev.holdfast.api.Page;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.platform.access.ChecksClusterAccess;
import dev.holdfast.platform.access.ClusterAccess;
import dev.holdfast.platform.declaration.Ownership;
import dev.holdfast.platform.store.ClusterStateStore;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.Parameter;
import io.swagger.v3.oas.annotations.tags.Tag;
import java.util.Optional;
import java.util.function.Predicate;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** Serves {@code /api/v1/ownerships}. */
@RestController
@Tag(name = "Clusters")
record OwnershipsController(ClusterStateStore store) {

    /**
     * A resource that was declared with an owner.
     *
     * @param kind {@code region}, {@code cluster} or {@code dr-plan}
     * @param id the ID of the resource
     * @param owner the set of manifests that declares the resource, and may prune it
     */
    record OwnershipView(String kind, String id, String owner) {}

    @GetMapping("/api/v1/ownerships")
    @ChecksClusterAccess
    @Operation(operationId = "listOwnerships", summary = "List owned resources", description = """
            Returns the regions, clusters and DR plans that were declared with `owner`, on one page.""")
    Page<OwnershipView> list(
            @Parameter(description = "Only the resources of this owner.") @RequestParam Optional<String> owner) {
        Predicate<Optional<ClusterId>> allowed = store.read(ClusterAccess.current()::filter);
        return new Page<>(
                store.read(view -> view.resources(Ownership.TYPE)).stream()
                        .filter(ownership -> allowed.test(
                                ownership.kind().equals(Ownership.CLUSTER)
                                        ? Optional.of(new ClusterId(ownership.id()))
                                        : Optional.empty()))
                        .filter(ownership -> owner.isEmpty() || owner.get().equals(ownership.owner()))
                        .map(ownership -> new OwnershipView(ownership.kind(), ownership.id(), ownership.owner()))
                        .toList(),
                Optional.empty());
    }
}
