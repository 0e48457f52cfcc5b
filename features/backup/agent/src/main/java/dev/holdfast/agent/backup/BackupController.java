package dev.holdfast.agent.backup;

import dev.holdfast.agent.backup.storage.Repositories;
import dev.holdfast.agent.backup.storage.Repository;
import dev.holdfast.agent.postgres.EngineSettings;
import dev.holdfast.agent.postgres.Job;
import dev.holdfast.agent.postgres.PostgresException;
import dev.holdfast.agent.postgres.engine.PostgresEngine;
import dev.holdfast.api.backup.ArchiveStatus;
import dev.holdfast.api.backup.CommitHorizon;
import dev.holdfast.api.backup.JobRequest;
import dev.holdfast.api.backup.JobStatus;
import dev.holdfast.api.backup.PreviewStatus;
import dev.holdfast.api.backup.RepositoryListing;
import dev.holdfast.api.problem.ProblemCode;
import dev.holdfast.api.problem.ProblemException;
import dev.holdfast.model.backup.BackupLocation;
import dev.holdfast.model.postgres.Lsn;
import dev.holdfast.model.recovery.BackupCatalog;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.tags.Tag;
import jakarta.validation.Valid;
import jakarta.validation.constraints.Pattern;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.http.MediaType;
import org.springframework.web.bind.annotation.DeleteMapping;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** Implements {@link BackupAgentApi}. */
@RestController
@RequestMapping(path = "/api/v1/agent", produces = MediaType.APPLICATION_JSON_VALUE)
@Tag(name = "Agent", description = "Agent of a PostgreSQL node, called by failover-service")
class BackupController {

    private static final Logger log = LoggerFactory.getLogger(BackupController.class);

    private final EngineSettings settings;
    private final Repositories repositories;
    private final SharedListings listings;
    private final WalArchive archive;
    private final TablespaceMonitor tablespaces;
    private final CommitSampler commits;
    private final BackupJobs jobs;
    private final RestorePreview preview;

    BackupController(
            PostgresEngine engine,
            Repositories repositories,
            SharedListings listings,
            WalArchive archive,
            TablespaceMonitor tablespaces,
            CommitSampler commits,
            BackupJobs jobs,
            RestorePreview preview) {
        this.settings = engine.localServer().settings();
        this.repositories = repositories;
        this.listings = listings;
        this.archive = archive;
        this.tablespaces = tablespaces;
        this.commits = commits;
        this.jobs = jobs;
        this.preview = preview;
    }

    @PutMapping("/archive")
    @Operation(
            summary = "Configure WAL archiving",
            description = "If the repository is unusable, the node keeps its previous one and reports an error.")
    ArchiveStatus configureArchive(@Valid @RequestBody BackupLocation location) throws InterruptedException {
        try {
            archive.configure(location);
            tablespaces.check(location);
            return archive.status(location);
        } catch (IOException | PostgresException e) {
            return new ArchiveStatus(
                    false,
                    0,
                    Optional.of(Job.describe(e)),
                    Optional.empty(),
                    commits.localDatabase(),
                    Optional.empty());
        }
    }

    @DeleteMapping("/archive")
    @Operation(summary = "Remove the repository settings", description = "Has no effect while the server uses them.")
    ArchiveStatus removeArchive() {
        try {
            return archive.remove();
        } catch (IOException | PostgresException e) {
            return new ArchiveStatus(false, 0, Optional.of(Job.describe(e)));
        }
    }

    @PostMapping("/listing")
    @Operation(
            summary = "Poll the listing of a repository",
            description = "Responds within seconds. A longer listing continues, and serves later requests.")
    RepositoryListing listing(@Valid @RequestBody BackupLocation location) throws InterruptedException {
        try {
            RepositoryListing listing = listings.list(location);
            if (listing.catalog().isPresent()) {
                archive.requirePresent(location, listing.catalog().get());
            }
            return listing;
        } catch (IOException | PostgresException e) {
            throw new ProblemException(ProblemCode.REPOSITORY_UNAVAILABLE, Job.describe(e));
        }
    }

    @GetMapping("/commit-horizon")
    @Operation(
            summary = "Find the first commit after an LSN",
            description = "Returns up to which time the primary's WAL before the LSN has every commit.")
    CommitHorizon commitHorizon(@RequestParam @Pattern(regexp = "\\p{XDigit}{1,8}/\\p{XDigit}{1,8}") String lsn) {
        try {
            return new CommitHorizon(archive.completeUntil(Lsn.parse(lsn)));
        } catch (PostgresException e) {
            log.debug("Cannot read the WAL after {}", lsn, e);
            return new CommitHorizon(Optional.empty());
        }
    }

    @PostMapping("/catalog")
    @Operation(summary = "List a repository", description = "Returns its backups, WAL ranges and timelines.")
    BackupCatalog catalog(@Valid @RequestBody BackupLocation location) throws InterruptedException {
        try {
            Repository repository = repositories.open(location);
            return commits.addCommits(location, repository, repository.list());
        } catch (IOException | PostgresException e) {
            throw new ProblemException(ProblemCode.REPOSITORY_UNAVAILABLE, Job.describe(e));
        }
    }

    @PutMapping("/jobs/{id}")
    @Operation(summary = "Run a job", description = "Starts it once. Repeat the request to poll for its status.")
    JobStatus runJob(@PathVariable UUID id, @Valid @RequestBody JobRequest request) throws InterruptedException {
        if (!request.node().equals(settings.node())) {
            throw new ProblemException(
                    ProblemCode.WRONG_NODE,
                    "The job is for node " + request.node() + ". This is the agent of node " + settings.node() + ".");
        }
        return jobs.run(id, request);
    }

    @DeleteMapping("/jobs/{id}")
    @Operation(summary = "Cancel a job", description = "Also discards its staged data. Repeat the request to poll.")
    JobStatus cancelJob(@PathVariable UUID id) throws InterruptedException {
        return jobs.cancel(id);
    }

    @GetMapping("/jobs/{id}/preview")
    @Operation(
            summary = "Get the preview of a restore",
            description = "Returns the port of the read-only server on the data that the job has staged.")
    PreviewStatus preview(@PathVariable UUID id) {
        return new PreviewStatus(preview.port(id));
    }

    @GetMapping("/jobs")
    @Operation(summary = "List running jobs", description = "Returns their phase and progress.")
    List<JobStatus> runningJobs() {
        return jobs.running();
    }
}
