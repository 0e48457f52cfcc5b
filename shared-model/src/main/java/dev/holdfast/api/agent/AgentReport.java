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
 * @param instance ID of the agent process, which changes on each start
 * @param sequence sequence number of the report within this process
 * @param uptime agent uptime, including time spent suspended
 * @param cluster cluster ID
 * @param node node ID
 * @param acceptedToken highest fencing token persisted. Commands with lower tokens are rejected.
 * @param lastCommand result of the last command, without a nested report. Absent before the first command.
 * @param state PostgreSQL state. {@code ABSENT} has no data directory, {@code CLOSED} runs but rejects clients, and
 *     {@code FENCED} stays stopped until a command starts it.
 * @param stateDetail human-readable explanation of the state
 * @param role replication role. Absent while PostgreSQL is not running and no command has assigned one.
 * @param promotable readiness for promotion. {@code PREPARED} still streams WAL; {@code DETACHED} has durably stopped
 *     streaming.
 * @param stoppedCleanly whether PostgreSQL is stopped and wrote a shutdown checkpoint
 * @param position timeline and flush LSN. Known for a stopped server only after a clean shutdown, and for a standby
 *     only once it is consistent.
 * @param forkedAt LSN at which the current timeline began
 * @param upstream node from which this standby streams, if any
 * @param sender synchronous replication state. Primary only.
 * @param clonedBy token of the command that cloned the data directory. Absent if it is not a clone.
 * @param replayed replay LSN of a standby
 * @param standbys standbys that stream from this server
 * @param systemIdentifier PostgreSQL system identifier, equal on all nodes of a cluster
 * @param serverVersion PostgreSQL version number, such as 180001
 * @param lastPause last process pause or clock jump detected
 * @param retainedDirectories replaced data directories that are still retained
 * @param lastRestartId ID of the last restart command, once a server that started after it is running
 * @param parameters state of the declared PostgreSQL parameters
 * @param slots replication slots that Holdfast created on this server
 * @param exposure remaining lease and WAL that other nodes may lack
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
     * @param effective synchronous quorum applied by every WAL sender
     * @param since LSN at which that quorum took effect
     * @param flushed flush LSN of each connected standby, by node ID
     */
    public record Sender(SyncQuorum effective, Lsn since, Map<NodeId, Lsn> flushed) {
        public Sender {
            flushed = Map.copyOf(flushed);
        }
    }

    /**
     * A pause of the agent process, or a jump of its clock.
     *
     * @param at detection time
     * @param duration duration of the pause
     * @param clockMovedBy additional change of the wall clock. Negative if it was set back.
     */
    public record ProcessPause(Instant at, Duration duration, Duration clockMovedBy) {}
}
