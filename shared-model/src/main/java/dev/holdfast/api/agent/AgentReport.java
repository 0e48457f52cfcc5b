package dev.holdfast.api.agent;

import static java.util.Objects.requireNonNullElse;

import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.postgres.DataLossExposure;
import dev.holdfast.model.postgres.Lsn;
import dev.holdfast.model.postgres.NodeParameters;
import dev.holdfast.model.postgres.WalPosition;
import dev.holdfast.model.replication.FencingToken;
import dev.holdfast.model.replication.Promotable;
import dev.holdfast.model.replication.SyncQuorum;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The state of a node as reported by its agent.
 *
 * @param instance an ID that changes each time the agent starts
 * @param sequence increases with each report of an instance
 * @param uptime the agent's uptime, on a clock that also advances while the machine is suspended
 * @param acceptedToken the highest fencing token that the agent has persisted; it rejects lower tokens
 * @param lastCommand the result of the last command, without a nested report; empty before the first command
 * @param role empty while unknown, that is, PostgreSQL is not running and no command has assigned a role
 * @param promotable how far a standby has been prepared for promotion
 * @param stoppedCleanly whether PostgreSQL is stopped and wrote a shutdown checkpoint
 * @param position the WAL flush position; known for a stopped server only after a clean shutdown, and for a standby
 *     only once it is consistent
 * @param forkedAt the LSN at which the timeline of {@code position} began
 * @param upstream the node from which a standby currently streams; empty if there is none
 * @param sender the synchronous replication status of a primary; empty for other nodes
 * @param clonedBy the fencing token of the command that cloned the current data directory; empty if it is not a clone
 * @param replayed the replay LSN of a standby
 * @param standbys the standbys that stream from this server, as the server reports them
 * @param systemIdentifier the database system identifier, which is the same on all nodes of a cluster
 * @param serverVersion such as {@code 180001}
 * @param lastPause the last process pause or clock jump that the agent detected
 * @param retainedDirectories replaced data directories that are still retained
 * @param slots the names of the standby replication slots that agents have created on this server
 * @param parameters which of the declared parameters are applied on the server
 * @param lastRestartId the ID of the last requested restart, once a server started after it is running; otherwise empty
 * @param exposure information about writes that other nodes may lack
 */
@RecordBuilder
public record AgentReport(
        String instance,
        long sequence,
        Duration uptime,
        ClusterId cluster,
        NodeId node,
        FencingToken acceptedToken,
        Optional<CommandResponse> lastCommand,
        PostgresState state,
        Optional<String> stateDetail,
        Optional<PostgresRole> role,
        Promotable promotable,
        boolean stoppedCleanly,
        Optional<WalPosition> position,
        Optional<Lsn> forkedAt,
        Optional<NodeId> upstream,
        Optional<Sender> sender,
        Optional<FencingToken> clonedBy,
        Optional<Lsn> replayed,
        List<StandbyView> standbys,
        Optional<String> systemIdentifier,
        Optional<Integer> serverVersion,
        Optional<ProcessPause> lastPause,
        List<String> retainedDirectories,
        Optional<String> lastRestartId,
        Optional<NodeParameters> parameters,
        List<String> slots,
        DataLossExposure exposure)
        implements AgentReportBuilder.With {

    public AgentReport {
        promotable = requireNonNullElse(promotable, Promotable.NO);
        standbys = List.copyOf(requireNonNullElse(standbys, List.of()));
        retainedDirectories = List.copyOf(requireNonNullElse(retainedDirectories, List.of()));
        slots = List.copyOf(requireNonNullElse(slots, List.of()));
        exposure = requireNonNullElse(exposure, DataLossExposure.NONE);
    }

    /**
     * The synchronous replication status of a primary.
     *
     * @param effective the settings that every WAL sender has applied; older settings are no longer in effect
     * @param since the end of WAL when the settings took effect
     * @param flushed the flush LSN of each connected standby
     */
    public record Sender(SyncQuorum effective, Lsn since, Map<NodeId, Lsn> flushed) {
        public Sender {
            flushed = Map.copyOf(flushed);
        }
    }

    /**
     * A pause of the agent process, or a jump of its clock.
     *
     * @param at when it was detected
     * @param duration how long the process did not run
     * @param clockMovedBy how far the wall clock moved in addition; negative if it was set back
     */
    public record ProcessPause(Instant at, Duration duration, Duration clockMovedBy) {}
}
