package dev.holdfast.failover.backup.api;

import static java.util.Objects.requireNonNullElse;

import dev.holdfast.api.Page;
import dev.holdfast.api.backup.RepositoryListing;
import dev.holdfast.api.problem.ProblemException;
import dev.holdfast.api.problem.ProblemType;
import dev.holdfast.failover.backup.BackupOperations;
import dev.holdfast.failover.backup.BackupQueries;
import dev.holdfast.model.backup.BackupType;
import dev.holdfast.model.backup.RepositoryName;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.DnsLabel;
import dev.holdfast.model.recovery.Backup;
import dev.holdfast.model.recovery.BackupCatalog;
import dev.holdfast.platform.access.ChecksClusterAccess;
import dev.holdfast.platform.access.ClusterAccess;
import dev.holdfast.platform.operation.api.OperationStarter;
import dev.holdfast.platform.operation.api.OperationView;
import dev.holdfast.platform.store.ClusterStateStore;
import dev.holdfast.platform.web.WriteRequest;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.Parameter;
import io.swagger.v3.oas.annotations.media.Content;
import io.swagger.v3.oas.annotations.media.Schema;
import io.swagger.v3.oas.annotations.responses.ApiResponse;
import io.swagger.v3.oas.annotations.tags.Tag;
import jakarta.validation.Valid;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Pattern;
import java.util.Optional;
import java.util.function.Supplier;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.DeleteMapping;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** Lists, takes and deletes database snapshots: full backups that have a name and are exempt from retention. */
@RestController
@RequestMapping(path = "/api/v1/snapshots", produces = MediaType.APPLICATION_JSON_VALUE)
@Tag(name = "Snapshots")
class SnapshotsController {

    private static final ProblemType NOT_FOUND = ProblemType.of(404, "snapshot-not-found", "No such snapshot");
    private static final ProblemType EXISTS = ProblemType.of(409, "snapshot-exists", "The snapshot already exists");

    /**
     * A request for a snapshot, whose name must be unique in its repository, by default the first.
     *
     * @param cluster cluster ID
     * @param name snapshot name, unique in its repository
     * @param repository repository that receives the snapshot. Defaults to {@code FIRST}.
     */
    record SnapshotRequest(
            @NotNull ClusterId cluster,

            @NotNull
            @Pattern(
                    regexp = DnsLabel.PATTERN,
                    message = "must be lower-case letters, digits and inner hyphens, such as \"before-upgrade\"")
            String name,

            RepositoryName repository) {
        SnapshotRequest {
            repository = requireNonNullElse(repository, RepositoryName.FIRST);
        }
    }

    private final ClusterStateStore store;
    private final BackupQueries queries;
    private final OperationStarter operations;

    SnapshotsController(ClusterStateStore store, BackupQueries queries, OperationStarter operations) {
        this.store = store;
        this.queries = queries;
        this.operations = operations;
    }

    @GetMapping
    @ChecksClusterAccess
    @Operation(
            operationId = "listSnapshots",
            summary = "List database snapshots",
            description = "Returns the oldest first.")
    Page<Backup> snapshots(
            @RequestParam ClusterId cluster,
            @Parameter(description = "Repository of the cluster.") @RequestParam(defaultValue = "FIRST")
                    RepositoryName repository) {
        ClusterAccess.current().require(store, cluster);
        RepositoryListing listing = queries.listing(cluster, repository);
        BackupCatalog catalog = listing.catalog()
                .orElseThrow(() -> BackupQueries.listingInProgress(listing, "Repeat the request later."));
        return new Page<>(
                catalog.backups().stream()
                        .filter(backup -> backup.snapshot().isPresent())
                        .toList(),
                Optional.empty());
    }

    @PostMapping
    @ChecksClusterAccess
    @Operation(operationId = "takeSnapshot", summary = "Take a database snapshot", description = """
            Takes a full backup that retention never deletes. Restore it with `target.snapshot`.""")
    @ApiResponse(responseCode = "202", content = @Content(schema = @Schema(implementation = OperationView.class)))
    ResponseEntity<?> take(@Valid @RequestBody SnapshotRequest body, WriteRequest write) {
        ClusterAccess.current().require(store, body.cluster());
        Supplier<Optional<BackupCatalog>> catalog = currentCatalog(body.cluster(), body.repository());
        return operations.start(write, body, view -> {
            if (catalog.get().flatMap(current -> current.snapshot(body.name())).isPresent()) {
                throw ProblemException.ofField(
                        EXISTS, "name", "is already used in cluster " + body.cluster() + "; choose another name");
            }
            return BackupOperations.inRepository(
                    view,
                    body.repository(),
                    BackupOperations.backUp(view, body.cluster(), BackupType.FULL, Optional.of(body.name())));
        });
    }

    @DeleteMapping("/{cluster}/{name}")
    @Operation(operationId = "deleteSnapshot", summary = "Delete a database snapshot", description = """
            Removes the name and applies retention, which deletes the backup unless it is still needed.""")
    @ApiResponse(responseCode = "202", content = @Content(schema = @Schema(implementation = OperationView.class)))
    ResponseEntity<?> delete(
            @PathVariable ClusterId cluster,
            @PathVariable String name,
            @Parameter(description = "Repository of the cluster.") @RequestParam(defaultValue = "FIRST")
                    RepositoryName repository,
            WriteRequest write) {
        Supplier<Optional<BackupCatalog>> catalog = currentCatalog(cluster, repository);
        return operations.start(write, repository, view -> {
            if (catalog.get()
                    .filter(current -> current.snapshot(name).isEmpty())
                    .isPresent()) {
                throw new ProblemException(NOT_FOUND, "Cluster " + cluster + " has no snapshot with this name.");
            }
            return BackupOperations.inRepository(
                    view, repository, BackupOperations.deleteSnapshot(view, cluster, name));
        });
    }

    /** Supplies empty if the listing is slow. The job then checks the name, so that a large archive blocks nothing. */
    private Supplier<Optional<BackupCatalog>> currentCatalog(ClusterId cluster, RepositoryName repository) {
        return OperationStarter.checkInAdvance(() -> {
            RepositoryListing listing = queries.listing(cluster, repository);
            if (listing.state() != RepositoryListing.State.CURRENT) {
                return Optional.empty();
            }
            return listing.catalog();
        });
    }
}
