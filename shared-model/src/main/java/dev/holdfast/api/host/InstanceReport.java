package dev.holdfast.api.host;

import com.fasterxml.jackson.annotation.JsonEnumDefaultValue;
import dev.holdfast.model.deployment.PortState;
import dev.holdfast.model.id.NodeId;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * The status of an instance on its host.
 *
 * @param since when the instance entered the state, on the host's clock
 * @param restarts how many times the process has exited unexpectedly, including an exit whose restart is still pending
 * @param cpu the CPU time used since the processes started; empty while none is running
 * @param port who listens on its port, also after it has terminated; empty if unknown, and in responses to commands
 * @param detail a human-readable reason why the instance is not running, if any
 */
@RecordBuilder
public record InstanceReport(
        NodeId id,
        State state,
        Instant since,
        int restarts,
        Optional<Duration> cpu,
        Optional<Port> port,
        Optional<String> detail)
        implements InstanceReportBuilder.With {

    /** The start of {@code detail} if the host could not create the process. */
    public static final String LAUNCH_FAILURE = "cannot start the process: ";

    /** The lifecycle state of an instance. */
    public enum State {
        /** The artifact is being downloaded, or the download is waiting for a retry. */
        FETCHING,
        RUNNING,
        /** The process exited or failed to start, and is restarted after an increasing backoff. */
        @JsonEnumDefaultValue
        RESTARTING,
        /** The process was asked to stop and is still running. */
        TERMINATING,
        /** The instance has no process and will not be restarted. */
        TERMINATED
    }

    /** The TCP port that is assigned to an instance. */
    public record Port(int number, PortState state) {}

    /** Creates a report without CPU usage and port. */
    public InstanceReport(NodeId id, State state, Instant since, int restarts, Optional<String> detail) {
        this(id, state, since, restarts, Optional.empty(), Optional.empty(), detail);
    }

    /** Returns whether the host has failed to fetch or launch the instance, as opposed to its process having exited. */
    public boolean hasFailedToStart() {
        return detail.filter(text ->
                        state == State.FETCHING || (state == State.RESTARTING && text.startsWith(LAUNCH_FAILURE)))
                .isPresent();
    }
}
