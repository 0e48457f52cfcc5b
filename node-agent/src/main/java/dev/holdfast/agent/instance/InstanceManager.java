package dev.holdfast.agent.instance;

import dev.holdfast.agent.disk.FileTree;
import dev.holdfast.agent.process.OutputFile;
import dev.holdfast.agent.process.ProcessGroup;
import dev.holdfast.api.host.InstanceReport;
import dev.holdfast.api.host.InstanceReport.State;
import dev.holdfast.api.host.InstanceSpec;
import dev.holdfast.api.problem.ProblemCode;
import dev.holdfast.api.problem.ProblemException;
import dev.holdfast.model.id.NodeId;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.LockSupport;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Manages the instances of this host. Recently terminated instances are retained, so that a delayed request cannot
 * start them again.
 */
public final class InstanceManager implements AutoCloseable {

    private static final Logger log = LoggerFactory.getLogger(InstanceManager.class);

    /** How long all instances together may take to stop with the agent before they are killed. */
    private static final Duration STOP_GRACE = Duration.ofSeconds(10);

    private static final Duration POLL_INTERVAL = Duration.ofMillis(50);

    /** Longer than any request can be delayed. */
    private static final Duration TERMINATED_RETENTION = Duration.ofDays(1);

    private final Path directory;
    private final InstanceContext context;
    private final boolean stopWithAgent;
    private final Map<NodeId, SupervisedInstance> instances = new ConcurrentHashMap<>();

    /**
     * Adopts the instances of the previous agent process.
     *
     * @param directory contains one directory per instance and nothing else
     * @param stopWithAgent whether {@link #close} stops their processes
     * @throws IOException if the state of an instance cannot be read; its files and processes are left as they are
     */
    public InstanceManager(Path directory, InstanceContext context, boolean stopWithAgent) throws IOException {
        this.directory = directory;
        this.context = context;
        this.stopWithAgent = stopWithAgent;
        Files.createDirectories(directory);
        for (Path each : FileTree.list(directory)) {
            if (Files.isRegularFile(each)) {
                log.warn("Ignoring {}, which is not the directory of an instance", each);
            } else {
                adopt(new InstanceDirectory(each));
            }
        }
    }

    private void adopt(InstanceDirectory found) throws IOException {
        if (found.spec().isPresent() || found.terminationRequestedAt().isPresent()) {
            instances.put(found.id(), new SupervisedInstance(found, context));
        } else if (found.lastStart()
                .filter(start -> start.processes().hasSurvivors(context.bootId(), found.outputFile()))
                .isPresent()) {
            throw new IOException("Instance " + found.id() + " is running, but its spec.json is missing from "
                    + directory + "; restore the file, or stop the instance's processes");
        } else {
            found.delete(); // The agent was killed while creating or deleting the instance.
        }
    }

    /** Writes the initial state of an instance. */
    private interface InitialState {
        void writeTo(InstanceDirectory directory) throws IOException;
    }

    InstanceReport run(NodeId id, InstanceSpec spec) {
        SupervisedInstance instance = instances.computeIfAbsent(id, _ -> create(id, files -> files.save(spec)));
        instance.requireSpec(spec);
        return instance.reconcile();
    }

    /** Terminates the instance. An unknown one is recorded too, because its run request may still be in flight. */
    InstanceReport terminate(NodeId id) {
        SupervisedInstance instance = instances.computeIfAbsent(id, _ -> create(id, InstanceDirectory::markTerminated));
        try {
            instance.terminate();
        } catch (IOException e) {
            throw persistFailureProblem(e);
        }
        return instance.reconcile();
    }

    /** Restarts the process if it is running and has had exactly this number of restarts. */
    InstanceReport restart(NodeId id, int restarts) {
        SupervisedInstance instance = require(id);
        instance.restart(restarts);
        return instance.report();
    }

    private SupervisedInstance create(NodeId id, InitialState initialState) {
        InstanceDirectory instanceDirectory = new InstanceDirectory(directory.resolve(id.value()));
        try {
            initialState.writeTo(instanceDirectory);
            return new SupervisedInstance(instanceDirectory, context);
        } catch (IOException e) {
            throw persistFailureProblem(e);
        }
    }

    private static ProblemException persistFailureProblem(IOException e) {
        log.error("Cannot persist the instance state", e);
        return new ProblemException(
                ProblemCode.COMMAND_NOT_PERSISTED, "Cannot persist the instance state: " + e.getMessage());
    }

    /** Returns the reports of all instances, sorted by ID. */
    List<InstanceReport> reports() {
        Map<Long, List<ProcessHandle>> all = ProcessGroup.membersByGroup();
        Optional<ListeningSockets> sockets = ListeningSockets.read();
        return instances.values().stream()
                .map(instance -> instance.report()
                        .withCpu(instance.cpuTime(all))
                        .withPort(sockets.flatMap(instance::inspectPort)))
                .sorted(Comparator.comparing(InstanceReport::id))
                .toList();
    }

    /** Returns the last lines of the instance's output, oldest first. */
    List<String> tailOutput(NodeId id, int lines) {
        SupervisedInstance instance = require(id);
        try {
            return instance.directory().lastLines(lines);
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot read the output of instance " + id, e);
        }
    }

    private SupervisedInstance require(NodeId id) {
        SupervisedInstance instance = instances.get(id);
        if (instance == null) {
            throw new ProblemException(
                    ProblemCode.NODE_NOT_FOUND,
                    "Instance " + id + " has not existed on this host within the last day.");
        }
        return instance;
    }

    public long count(State state) {
        return instances.values().stream()
                .filter(instance -> instance.report().state() == state)
                .count();
    }

    /** Reconciles every instance. A failure of one does not delay the others. */
    public void reconcile() {
        instances.forEach((id, instance) -> {
            try {
                instance.reconcile();
            } catch (RuntimeException e) {
                log.error("Unexpected error while reconciling instance {}", id, e);
            }
        });
    }

    /** Rotates the output files, so that they cannot fill the disk. */
    public void rotateOutput() {
        instances.forEach((id, instance) -> {
            try {
                new OutputFile(instance.directory().outputFile()).rotate();
            } catch (IOException e) {
                log.warn("Cannot rotate the output of instance {}: {}", id, e.getMessage());
            }
        });
    }

    /** Removes instances that were terminated more than a day ago, and artifacts that no other instance uses. */
    public void purge() {
        Instant cutoff = context.clock().instant().minus(TERMINATED_RETENTION);
        instances.forEach((id, instance) -> {
            if (instance.wasTerminatedBefore(cutoff)) {
                purge(id, instance);
            }
        });
        try {
            context.artifacts()
                    .deleteUnless(
                            sha256 -> instances.values().stream().anyMatch(instance -> instance.usesArtifact(sha256)));
        } catch (IOException e) {
            log.warn("Cannot delete unused artifacts: {}", e.getMessage());
        }
    }

    /** Requests to run the instance are rejected until its directory has been deleted. */
    private void purge(NodeId id, SupervisedInstance instance) {
        try {
            instance.directory().delete();
            instances.remove(id);
        } catch (IOException e) {
            log.warn("Cannot delete the directory of instance {}: {}", id, e.getMessage());
        }
    }

    /** Stops supervising, and leaves the instances to the next agent process. */
    @Override
    public void close() {
        instances.values().forEach(SupervisedInstance::detach);
        if (stopWithAgent) {
            instances.values().forEach(SupervisedInstance::sendSigterm);
            long deadline = context.nanoClock().getAsLong() + STOP_GRACE.toNanos();
            while (instances.values().stream().anyMatch(SupervisedInstance::hasProcesses)
                    && context.nanoClock().getAsLong() - deadline < 0) {
                LockSupport.parkNanos(POLL_INTERVAL.toNanos());
            }
            instances.values().forEach(SupervisedInstance::kill);
        }
    }
}
