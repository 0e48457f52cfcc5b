package dev.holdfast.agent.backup;

import dev.holdfast.agent.backup.storage.ProgressListener;
import dev.holdfast.agent.postgres.PostgresException;
import dev.holdfast.api.backup.JobRequest;
import dev.holdfast.api.backup.JobStatus;
import java.io.IOException;
import java.util.UUID;

/** Performs the work of jobs. */
interface JobRunner {

    /** Runs the job to its end, and returns its final status. An interrupt cancels it. */
    JobStatus run(UUID id, JobRequest request, ProgressListener progress)
            throws IOException, PostgresException, InterruptedException;

    /** Deletes the data that the job has staged, if any. */
    void discard(UUID id) throws PostgresException, InterruptedException;

    /** Removes the servers and files of jobs that were running when the previous agent process ended. */
    void cleanUp() throws PostgresException, InterruptedException;
}
