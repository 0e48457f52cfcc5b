package dev.holdfast.failover.backup.api;

import static java.util.Objects.requireNonNullElse;

import dev.holdfast.api.backup.RepositoryListing;
import dev.holdfast.api.problem.ProblemException;
import dev.holdfast.api.problem.ProblemType;
import dev.holdfast.failover.backup.BackupOperations;
import dev.holdfast.failover.backup.BackupQueries;
import dev.holdfast.failover.backup.BackupStatus;
import dev.holdfast.model.backup.BackupType;
import dev.holdfast.model.backup.RepositoryName;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.recovery.BackupCatalog;
import dev.holdfast.model.recovery.BackupDeletion;
import dev.holdfast.model.recovery.RecoveryTarget;
import dev.holdfast.platform.operation.api.OperationStarter;
import dev.holdfast.platform.operation.api.OperationView;
import dev.holdfast.platform.web.WriteRequest;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.Parameter;
import io.swagger.v3.oas.annotations.media.Content;
import io.swagger.v3.oas.annotations.media.Schema;
import io.swagger.v3.oas.annotations.responses.ApiResponse;
import io.swagger.v3.oas.annotations.tags.Tag;
import jakarta.validation.Valid;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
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

/** Lists, takes, verifies and deletes the backups of a cluster. */
@RestController
@RequestMapping(path = "/api/v1/clusters/{id}/backups", produces = MediaType.APPLICATION_JSON_VALUE)
@Tag(name = "Backups")
class BackupsController {

    private static final ProblemType NOT_FOUND = ProblemType.of(404, "backup-not-found", "No such backup");

    /**
     * A request for a backup. The type defaults to {@code FULL}, and the repository to {@code FIRST}.
     *
     * @param type backup type. With the built-in engine, every backup is full. Defaults to {@code FULL}.
     * @param repository repository that receives the backup. Defaults to {@code FIRST}.
     */
    record BackupRequest(BackupType type, RepositoryName repository) {
        BackupRequest {
            type = requireNonNullElse(type, BackupType.FULL);
            repository = requireNonNullElse(repository, RepositoryName.FIRST);
        }
    }

    /**
     * A request for a restore verification. The target defaults to the end of the archive.
     *
     * @param target point to which the scratch instance is restored. Defaults to the end of the archive.
     */
    record BackupVerificationRequest(@Valid RecoveryTarget target) {
        BackupVerificationRequest {
            target = requireNonNullElse(target, RecoveryTarget.LATEST);
        }
    }

    private final BackupQueries queries;
    private final OperationStarter operations;

    BackupsController(BackupQueries queries, OperationStarter operations) {
        this.queries = queries;
        this.operations = operations;
    }

    @GetMapping
    @Operation(operationId = "getBackups", summary = "Get backups and recovery windows", description = """
            Lists the repository, and includes the state of WAL archiving and the progress of a running backup.""")
    BackupStatus status(@PathVariable ClusterId id) {
        return queries.status(id);
    }

    @PostMapping
    @Operation(operationId = "takeBackup", summary = "Take a backup", description = """
            Backs up the primary and then applies retention. Cancel it like any other operation.""")
    @ApiResponse(responseCode = "202", content = @Content(schema = @Schema(implementation = OperationView.class)))
    ResponseEntity<?> backUp(
            @PathVariable ClusterId id,
            @Valid @RequestBody(required = false) @Nullable BackupRequest body,
            WriteRequest write) {
        BackupRequest request = requireNonNullElse(body, new BackupRequest(BackupType.FULL, RepositoryName.FIRST));
        return operations.start(
                write,
                request,
                view -> BackupOperations.inRepository(
                        view,
                        request.repository(),
                        BackupOperations.backUp(view, id, request.type(), Optional.empty())));
    }

    @DeleteMapping("/{label}")
    @Operation(operationId = "deleteBackup", summary = "Delete a backup", description = """
            Fails with `backup-still-needed` if the backup is a snapshot, if other backups depend on it, or if no other \
            backup restores the latest data. Its WAL is left to retention.""")
    @ApiResponse(responseCode = "202", content = @Content(schema = @Schema(implementation = OperationView.class)))
    ResponseEntity<?> delete(
            @PathVariable ClusterId id,
            @Parameter(description = "Label of the backup.") @PathVariable String label,
            @Parameter(description = "Whether to also delete the backups that depend on it.")
                    @RequestParam(defaultValue = "false")
                    boolean cascade,
            @Parameter(description = "Repository of the cluster.") @RequestParam(defaultValue = "FIRST")
                    RepositoryName repository,
            WriteRequest write) {
        Supplier<List<String>> labels =
                OperationStarter.checkInAdvance(() -> selectForDeletion(id, repository, label, cascade));
        return operations.start(
                write,
                List.of(cascade, repository),
                view -> BackupOperations.inRepository(
                        view, repository, BackupOperations.deleteBackups(view, id, labels.get())));
    }

    /** The primary's agent repeats the check before it deletes anything. */
    private List<String> selectForDeletion(ClusterId id, RepositoryName repository, String label, boolean cascade) {
        RepositoryListing listing = queries.listing(id, repository);
        BackupCatalog catalog = listing.catalog()
                .filter(listed -> listing.state() == RepositoryListing.State.CURRENT
                        || listed.backup(label).isPresent())
                .orElseThrow(() -> BackupQueries.listingInProgress(listing, "Repeat the request later."));
        if (catalog.backup(label).isEmpty()) {
            throw new ProblemException(NOT_FOUND, "Cluster " + id + " has no backup with this label.");
        }
        List<String> labels = cascade ? BackupDeletion.withDependents(catalog, label) : List.of(label);
        queries.findDeletionObstacle(id, catalog, labels).ifPresent(obstacle -> {
            throw new ProblemException(
                    BackupOperations.STILL_NEEDED, "Cannot delete backup " + label + ". " + obstacle);
        });
        return labels;
    }

    @PostMapping("/verifications")
    @Operation(operationId = "verifyBackup", summary = "Verify a backup", description = """
            Restores into an isolated scratch instance on a standby, and checks WAL continuity, file checksums, the LSN \
            reached, amcheck and the cluster's consistency queries.""")
    @ApiResponse(responseCode = "202", content = @Content(schema = @Schema(implementation = OperationView.class)))
    ResponseEntity<?> verify(
            @PathVariable ClusterId id,
            @Valid @RequestBody(required = false) @Nullable BackupVerificationRequest body,
            WriteRequest write) {
        BackupVerificationRequest request =
                requireNonNullElse(body, new BackupVerificationRequest(RecoveryTarget.LATEST));
        Supplier<RepositoryListing> readable = OperationStarter.checkInAdvance(
                () -> queries.listing(id, request.target().repository().orElse(RepositoryName.FIRST)));
        return operations.start(write, request, view -> {
            var verification = BackupOperations.verify(view, id, request.target());
            var _ = readable.get();
            return verification;
        });
    }
}
