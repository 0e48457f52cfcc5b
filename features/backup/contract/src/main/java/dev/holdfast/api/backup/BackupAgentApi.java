package dev.holdfast.api.backup;

import dev.holdfast.model.backup.BackupLocation;
import dev.holdfast.model.recovery.BackupCatalog;
import java.util.List;
import java.util.UUID;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.service.annotation.DeleteExchange;
import org.springframework.web.service.annotation.GetExchange;
import org.springframework.web.service.annotation.HttpExchange;
import org.springframework.web.service.annotation.PostExchange;
import org.springframework.web.service.annotation.PutExchange;

/** The backup API of a node agent. Jobs run beside role commands, and neither waits for the other. */
@HttpExchange("/api/v1/agent")
public interface BackupAgentApi {

    /**
     * Makes the node archive WAL to the repository. A primary initializes the repository if necessary. If the repository
     * is unusable, the node keeps its previous one and the status has an error.
     */
    @PutExchange("/archive")
    ArchiveStatus configureArchive(@RequestBody BackupLocation location);

    /** Deletes the node's copy of the repository settings, unless the server still archives with them. */
    @DeleteExchange("/archive")
    ArchiveStatus removeArchive();

    /** Returns up to which time the primary's WAL before the LSN, such as {@code 0/5000000}, has every commit. */
    @GetExchange("/commit-horizon")
    CommitHorizon commitHorizon(@RequestParam String lsn);

    /**
     * Returns what is known about a repository, which need not be the node's own, within 24 s. A listing that takes
     * longer continues, and serves later calls.
     *
     * @throws org.springframework.web.client.RestClientResponseException with {@code repository-unavailable} if the
     *     node cannot read the repository
     */
    @PostExchange("/listing")
    RepositoryListing listing(@RequestBody BackupLocation location);

    /**
     * Lists a repository, however long that takes.
     *
     * @throws org.springframework.web.client.RestClientResponseException with {@code repository-unavailable} if the
     *     node cannot read the repository
     */
    @PostExchange("/catalog")
    BackupCatalog catalog(@RequestBody BackupLocation location);

    /**
     * Starts the job unless the agent knows its ID, waits briefly for it, and returns its status. A job that was running
     * when the agent stopped starts again.
     */
    @PutExchange("/jobs/{id}")
    JobStatus runJob(@PathVariable UUID id, @RequestBody JobRequest request);

    /** Cancels the job and discards its staged data. A later request to run it has no effect. */
    @DeleteExchange("/jobs/{id}")
    JobStatus cancelJob(@PathVariable UUID id);

    /** Returns the state of the read-only server on the data that the job has staged. */
    @GetExchange("/jobs/{id}/preview")
    PreviewStatus preview(@PathVariable UUID id);

    /** Returns the running jobs. */
    @GetExchange("/jobs")
    List<JobStatus> runningJobs();
}
