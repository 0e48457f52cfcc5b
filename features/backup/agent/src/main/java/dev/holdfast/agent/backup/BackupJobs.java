package dev.holdfast.agent.backup;

import dev.holdfast.agent.backup.storage.ProgressListener;
import dev.holdfast.agent.postgres.Job;
import dev.holdfast.agent.postgres.PostgresException;
import dev.holdfast.api.backup.JobRequest;
import dev.holdfast.api.backup.JobStatus;
import java.io.IOException;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.UUID;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs jobs on their own threads and remembers their results in memory. A job replaces a running one of the same kind,
 * because the control plane starts it only after abandoning the other. Thread-safe.
 */
final class BackupJobs implements AutoCloseable {

    private static final Logger log = LoggerFactory.getLogger(BackupJobs.class);
    private static final int MAX_FINISHED = 100;
    private static final Duration SHUTDOWN_TIMEOUT = Duration.ofSeconds(10);

    private final JobRunner runner;
    private final Duration responseWait;
    private final SequencedMap<UUID, Entry> jobs = new LinkedHashMap<>();
    private final Thread cleanUp;

    /** {@code responseWait} is how long a request blocks before it reports that its job is still running. */
    BackupJobs(JobRunner runner, Duration responseWait) {
        this.runner = runner;
        this.responseWait = responseWait;
        this.cleanUp = Thread.ofVirtual().name("backup-clean-up").start(() -> {
            try {
                runner.cleanUp();
            } catch (PostgresException | InterruptedException e) {
                log.warn("Cannot remove the files of an interrupted job", e);
            }
        });
    }

    JobStatus run(UUID id, JobRequest request) throws InterruptedException {
        Entry entry;
        synchronized (this) {
            entry = jobs.get(id);
            if (entry == null) {
                Class<?> kind = request.action().getClass();
                List<Entry> replaced = jobs.values().stream()
                        .filter(other -> other.kind == kind && other.isRunning())
                        .toList();
                replaced.forEach(other -> other.job.cancel("Replaced by job " + id + "."));
                log.info("Starting job {}: {}", id, kind.getSimpleName());
                entry = start(id, kind, replaced, progress -> runner.run(id, request, progress));
                entry.cancelAfter(request.timeout());
            }
        }
        return entry.await();
    }

    JobStatus cancel(UUID id) throws InterruptedException {
        Entry entry;
        synchronized (this) {
            entry = jobs.get(id);
            if (entry == null || entry.kind != Void.class) {
                List<Entry> running = entry == null ? List.of() : List.of(entry);
                running.forEach(other -> other.job.cancel("Canceled."));
                entry = start(id, Void.class, running, _ -> {
                    runner.discard(id);
                    return JobStatus.of(id, JobStatus.State.CANCELED, "Canceled.");
                });
            }
        }
        return entry.await();
    }

    synchronized List<JobStatus> running() {
        return jobs.values().stream()
                .filter(Entry::isRunning)
                .map(entry -> entry.status())
                .toList();
    }

    /** Cancels all jobs, so that no process outlives the agent. */
    @Override
    public void close() {
        List<Entry> all;
        synchronized (this) {
            all = List.copyOf(jobs.values());
        }
        all.forEach(entry -> entry.job.cancel("The agent is stopping."));
        try {
            for (Entry entry : all) {
                entry.job.await(SHUTDOWN_TIMEOUT);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private Entry start(UUID id, Class<?> kind, List<Entry> predecessors, Work work) {
        Entry entry = new Entry(id, kind, predecessors, work);
        jobs.putLast(id, entry);
        List<UUID> finished = jobs.values().stream()
                .filter(other -> !other.isRunning())
                .map(other -> other.id)
                .toList();
        finished.subList(0, Math.max(0, finished.size() - MAX_FINISHED)).forEach(jobs::remove);
        entry.job.start();
        return entry;
    }

    private interface Work {
        JobStatus run(ProgressListener progress) throws IOException, PostgresException, InterruptedException;
    }

    private final class Entry {

        private final UUID id;
        private final Class<?> kind;
        private final Job<JobStatus> job;
        private volatile JobStatus progress;

        Entry(UUID id, Class<?> kind, List<Entry> predecessors, Work work) {
            this.id = id;
            this.kind = kind;
            this.progress = JobStatus.of(id, JobStatus.State.RUNNING, "Starting");
            // Interrupting a virtual thread also ends its blocking socket reads, such as a long query.
            this.job = new Job<>(
                    Thread.ofVirtual().name("job-" + id),
                    () -> execute(predecessors, work),
                    error -> JobStatus.of(id, JobStatus.State.FAILED, error),
                    this::finish);
        }

        private JobStatus execute(List<Entry> predecessors, Work work)
                throws IOException, PostgresException, InterruptedException {
            cleanUp.join();
            for (Entry predecessor : predecessors) {
                predecessor.job.await(ChronoUnit.FOREVER.getDuration());
            }
            return work.run((phase, percent) ->
                    progress = new JobStatus(id, JobStatus.State.RUNNING, phase, percent, Optional.empty()));
        }

        private JobStatus finish(JobStatus result) {
            JobStatus reported = result.state() == JobStatus.State.SUCCEEDED
                    ? result
                    : job.cancelReason()
                            .map(reason -> JobStatus.of(id, JobStatus.State.CANCELED, reason))
                            .orElse(result);
            log.info("Job {} is {}: {}", id, reported.state(), reported.detail());
            return reported;
        }

        JobStatus status() {
            return job.result().orElse(progress);
        }

        boolean isRunning() {
            return job.result().isEmpty();
        }

        void cancelAfter(Duration timeout) {
            Thread.ofVirtual().name("job-timeout").start(() -> {
                try {
                    if (job.await(timeout).isEmpty()) {
                        job.cancel("Timed out after " + timeout.toSeconds() + " s.");
                    }
                } catch (InterruptedException e) {
                    Thread.currentThread().interrupt();
                }
            });
        }

        JobStatus await() throws InterruptedException {
            return job.await(responseWait).orElse(progress);
        }
    }
}
