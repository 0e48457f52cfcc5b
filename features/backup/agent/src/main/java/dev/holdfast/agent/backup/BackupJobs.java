package dev.holdfast.agent.backup;

import dev.holdfast.agent.backup.storage.ProgressListener;
import dev.holdfast.agent.postgres.PostgresException;
import dev.holdfast.api.backup.JobRequest;
import dev.holdfast.api.backup.JobStatus;
import java.io.IOException;
import java.time.Duration;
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
    private final SequencedMap<UUID, Job> jobs = new LinkedHashMap<>();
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
        Job job;
        synchronized (this) {
            job = jobs.get(id);
            if (job == null) {
                Class<?> kind = request.action().getClass();
                List<Job> replaced = jobs.values().stream()
                        .filter(other -> other.kind == kind && other.isRunning())
                        .toList();
                replaced.forEach(other -> other.cancel("Replaced by job " + id + "."));
                log.info("Starting job {}: {}", id, kind.getSimpleName());
                job = start(id, kind, replaced, progress -> runner.run(id, request, progress));
                job.cancelAfter(request.timeout());
            }
        }
        return job.await();
    }

    JobStatus cancel(UUID id) throws InterruptedException {
        Job job;
        synchronized (this) {
            job = jobs.get(id);
            if (job == null || job.kind != Void.class) {
                List<Job> running = job == null ? List.of() : List.of(job);
                running.forEach(other -> other.cancel("Canceled."));
                job = start(id, Void.class, running, _ -> {
                    runner.discard(id);
                    return JobStatus.of(id, JobStatus.State.CANCELED, "Canceled.");
                });
            }
        }
        return job.await();
    }

    synchronized List<JobStatus> running() {
        return jobs.values().stream()
                .filter(Job::isRunning)
                .map(job -> job.status)
                .toList();
    }

    /** Cancels all jobs, so that no process outlives the agent. */
    @Override
    public void close() {
        List<Job> all;
        synchronized (this) {
            all = List.copyOf(jobs.values());
        }
        all.forEach(job -> job.cancel("The agent is stopping."));
        try {
            for (Job job : all) {
                job.thread.join(SHUTDOWN_TIMEOUT);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private Job start(UUID id, Class<?> kind, List<Job> predecessors, Work work) {
        Job job = new Job(id, kind, predecessors, work);
        jobs.putLast(id, job);
        List<UUID> finished = jobs.values().stream()
                .filter(other -> !other.isRunning())
                .map(other -> other.status.id())
                .toList();
        finished.subList(0, Math.max(0, finished.size() - MAX_FINISHED)).forEach(jobs::remove);
        job.thread.start();
        return job;
    }

    private interface Work {
        JobStatus run(ProgressListener progress) throws IOException, PostgresException, InterruptedException;
    }

    private final class Job {

        private final Class<?> kind;
        private final Thread thread;
        private volatile JobStatus status;
        private volatile Optional<String> cancelReason = Optional.empty();

        Job(UUID id, Class<?> kind, List<Job> predecessors, Work work) {
            this.kind = kind;
            this.status = JobStatus.of(id, JobStatus.State.RUNNING, "Starting");
            // Interrupting a virtual thread also ends its blocking socket reads, such as a long query.
            this.thread = Thread.ofVirtual().name("job-" + id).unstarted(() -> execute(id, predecessors, work));
        }

        private void execute(UUID id, List<Job> predecessors, Work work) {
            JobStatus result;
            try {
                cleanUp.join();
                for (Job predecessor : predecessors) {
                    predecessor.thread.join();
                }
                result = work.run((phase, percent) -> report(id, phase, percent));
            } catch (IOException | PostgresException | InterruptedException e) {
                log.debug("Job {} failed", id, e);
                result = JobStatus.of(id, JobStatus.State.FAILED, JobRunner.describe(e));
            } catch (RuntimeException e) {
                log.error("Unexpected error in job {}", id, e);
                result = JobStatus.of(id, JobStatus.State.FAILED, "Unexpected error: " + e);
            }
            finish(
                    result.state() != JobStatus.State.SUCCEEDED && cancelReason.isPresent()
                            ? JobStatus.of(id, JobStatus.State.CANCELED, cancelReason.get())
                            : result);
        }

        /** The output of a terminated program can arrive after the job has finished. */
        private synchronized void report(UUID id, String phase, Optional<Integer> percent) {
            if (isRunning()) {
                status = new JobStatus(id, JobStatus.State.RUNNING, phase, percent, Optional.empty());
            }
        }

        private synchronized void finish(JobStatus result) {
            status = result;
            log.info("Job {} is {}: {}", result.id(), result.state(), result.detail());
        }

        boolean isRunning() {
            return status.state() == JobStatus.State.RUNNING;
        }

        /** Interrupts only once, so that the job can clean up. */
        synchronized void cancel(String reason) {
            if (cancelReason.isEmpty()) {
                cancelReason = Optional.of(reason);
                thread.interrupt();
            }
        }

        void cancelAfter(Duration timeout) {
            Thread.ofVirtual().name("job-timeout").start(() -> {
                try {
                    if (!thread.join(timeout)) {
                        cancel("Timed out after " + timeout.toSeconds() + " s.");
                    }
                } catch (InterruptedException e) {
                    Thread.currentThread().interrupt();
                }
            });
        }

        JobStatus await() throws InterruptedException {
            thread.join(responseWait);
            return status;
        }
    }
}
