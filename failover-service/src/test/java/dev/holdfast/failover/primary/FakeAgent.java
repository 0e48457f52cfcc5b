package dev.holdfast.failover.primary;

import dev.holdfast.api.agent.AgentApi;
import dev.holdfast.api.agent.AgentCommand;
import dev.holdfast.api.agent.AgentReport;
import dev.holdfast.api.agent.CheckRequest;
import dev.holdfast.api.agent.CheckResponse;
import dev.holdfast.api.agent.CommandAction;
import dev.holdfast.api.agent.CommandOutcome;
import dev.holdfast.api.agent.CommandResponse;
import dev.holdfast.api.agent.LogResponse;
import dev.holdfast.api.agent.PostgresRole;
import dev.holdfast.api.agent.PostgresState;
import dev.holdfast.api.agent.ReloadRequest;
import dev.holdfast.api.agent.ReloadResponse;
import dev.holdfast.model.backup.BackupSettings;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.postgres.DataLossExposure;
import dev.holdfast.model.postgres.Lsn;
import dev.holdfast.model.postgres.NodeParameters;
import dev.holdfast.model.postgres.ServerParameters;
import dev.holdfast.model.postgres.SlotName;
import dev.holdfast.model.postgres.WalPosition;
import dev.holdfast.model.replication.FencingToken;
import dev.holdfast.model.replication.Promotable;
import dev.holdfast.model.replication.SyncQuorum;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;
import org.springframework.web.client.HttpClientErrorException;
import org.springframework.web.client.ResourceAccessException;

/**
 * A fake agent and database that executes commands immediately. Real replication behavior is covered by the simulation
 * and by tests with real agents.
 */
public final class FakeAgent implements AgentApi {

    private final ClusterId cluster;
    private final Map<NodeId, FakeAgent> peers;
    public final NodeId node;
    public final List<AgentCommand> receivedCommands = new ArrayList<>();
    private final Queue<CompletableFuture<Boolean>> slowQueries = new ConcurrentLinkedQueue<>();
    public volatile boolean unreachable;
    public PostgresState state = PostgresState.ABSENT;
    private Optional<PostgresRole> role = Optional.empty();
    private FencingToken accepted = new FencingToken(0, 0);
    private Promotable promotable = Promotable.NO;
    private boolean stoppedCleanly;
    private int timeline;
    private long flushLsn;
    private long forkedAt;
    private @Nullable NodeId upstream;
    public SyncQuorum syncQuorum = SyncQuorum.NONE;
    private long sequence;
    private boolean isPoweredOff;
    private @Nullable FencingToken clonedBy;
    private @Nullable String lastRestartId;
    public boolean failsRestart;

    /** Whether a standby stops reporting an upstream that has crashed. */
    public boolean detectsUpstreamCrash;

    /** The result of every consistency check on this node. */
    public String checkResult = "10";

    public String rejectedParameter = "";

    /** Settings that were edited in the configuration files and require a restart. */
    public List<String> editedSettings = List.of();

    /** Returns the server log for a number of lines. */
    public IntFunction<LogResponse> serverLog = _ -> new LogResponse(List.of(), Optional.empty());

    private Map<String, String> parameters = Map.of();
    private String sharedBuffers = "";
    public final Set<String> slots = new HashSet<>();
    private Optional<NodeParameters.RejectedParameters> rejected = Optional.empty();

    /** The remaining lease time. */
    public Optional<Duration> lease = Optional.empty();

    /** The timeline of the data that a restore has staged, by job. */
    public final Map<UUID, Integer> staged = new ConcurrentHashMap<>();

    public final InstantSource clock;

    /** The restore job that produced the data, which only a clone copies; empty for the original database. */
    public Optional<UUID> restoredBy = Optional.empty();

    /** Commands of these types fail. */
    public final Set<Class<? extends CommandAction>> failingCommands = ConcurrentHashMap.newKeySet();

    public FakeAgent(ClusterId cluster, NodeId node, Map<NodeId, FakeAgent> peers, InstantSource clock) {
        this.clock = clock;
        this.cluster = cluster;
        this.node = node;
        this.peers = peers;
    }

    @Override
    public AgentReport state(Optional<Long> epoch, Optional<PostgresState> known, Optional<Integer> holdMillis) {
        if (holdMillis.isEmpty()) {
            Optional.ofNullable(slowQueries.poll()).ifPresent(CompletableFuture::join);
        }
        synchronized (peers) {
            requireReachable();
            return report();
        }
    }

    @Override
    public AgentReport checkUpstream(int timeoutMillis) {
        synchronized (peers) {
            requireReachable();
            if (upstream != null && Objects.requireNonNull(peers.get(upstream)).isPoweredOff) {
                upstream = null;
            }
            return report();
        }
    }

    /** Returns the number of reports that it has sent. */
    public long pollCount() {
        synchronized (peers) {
            return sequence;
        }
    }

    /** Unlike a crash, this closes no WAL stream. */
    public void powerOff() {
        synchronized (peers) {
            crash();
            isPoweredOff = true;
        }
    }

    @Override
    public CommandResponse execute(AgentCommand command) {
        synchronized (peers) {
            requireReachable();
            if (command.fencingToken().compareTo(accepted) < 0) {
                throw new HttpClientErrorException(HttpStatus.CONFLICT);
            }
            accepted = command.fencingToken();
            receivedCommands.add(command);
            CommandOutcome outcome = !failingCommands.contains(command.action().getClass())
                            && execute(command.fencingToken(), command.action())
                    ? CommandOutcome.DONE
                    : CommandOutcome.FAILED;
            return CommandResponse.of(command, outcome, outcome == CommandOutcome.DONE ? "done" : "failed")
                    .withReport(report());
        }
    }

    @Override
    public CheckResponse check(CheckRequest request) {
        synchronized (peers) {
            requireReachable();
            return CheckResponse.of(checkResult, Optional.of(new Lsn(flushLsn)));
        }
    }

    @Override
    public ReloadResponse reload(ReloadRequest request) {
        synchronized (peers) {
            requireReachable();
            return new ReloadResponse(editedSettings, List.of(), Optional.empty());
        }
    }

    @Override
    public LogResponse log(int lines) {
        requireReachable();
        return serverLog.apply(lines);
    }

    /** Simulates a client write of this many bytes. */
    public void write(long bytes) {
        synchronized (peers) {
            flushLsn += bytes;
        }
    }

    /** Responds to the next status queries of the API only when the returned future is completed. */
    public CompletableFuture<Boolean> delayNextQueries(int count) {
        CompletableFuture<Boolean> release = new CompletableFuture<>();
        slowQueries.addAll(Collections.nCopies(count, release));
        return release;
    }

    public void crash() {
        synchronized (peers) {
            unreachable = true;
            state = PostgresState.CRASHED;
        }
    }

    public void reconnect() {
        synchronized (peers) {
            unreachable = false;
        }
    }

    /** Returns the agents of the cluster, including this one. */
    public Collection<FakeAgent> peers() {
        return peers.values();
    }

    public boolean isArchiving() {
        synchronized (peers) {
            return BackupSettings.ARCHIVE_COMMAND.equals(parameters.get("archive_command"));
        }
    }

    public List<AgentCommand> commands() {
        synchronized (peers) {
            return List.copyOf(receivedCommands);
        }
    }

    public boolean isPrimary() {
        synchronized (peers) {
            return state == PostgresState.RUNNING && role.equals(Optional.of(PostgresRole.PRIMARY));
        }
    }

    public boolean isFollowing(FakeAgent primary) {
        synchronized (peers) {
            return state == PostgresState.RUNNING && primary.node.equals(upstream);
        }
    }

    private boolean execute(FencingToken token, CommandAction action) {
        return switch (action) {
            case CommandAction.Restore restore -> install(restore);
            case CommandAction.Create create -> {
                if (state == PostgresState.ABSENT) {
                    parameters = create.parameters();
                    becomePrimary(1, 0);
                }
                yield isPrimary();
            }
            case CommandAction.Detach ignored -> {
                boolean standby = state == PostgresState.RUNNING && role.equals(Optional.of(PostgresRole.STANDBY));
                if (standby) {
                    receiveWal();
                    promotable = Promotable.DETACHED;
                    upstream = null;
                }
                yield standby;
            }
            case CommandAction.Prepare ignored -> {
                boolean follows = state == PostgresState.RUNNING && upstream != null;
                promotable = follows ? Promotable.PREPARED : Promotable.NO;
                yield follows;
            }
            case CommandAction.Promote promote -> {
                if (!isPrimary() && promotable != Promotable.NO) {
                    becomePrimary(timeline + 1, flushLsn);
                }
                syncQuorum = promote.synchronous();
                yield isPrimary();
            }
            case CommandAction.Follow follow -> follow(follow.upstream());
            case CommandAction.Reinitialize reinitialize -> {
                clonedBy = token;
                restoredBy = Objects.requireNonNull(peers.get(reinitialize.upstream())).restoredBy;
                yield follow(reinitialize.upstream());
            }
            case CommandAction.Fence fence -> {
                stoppedCleanly |= state == PostgresState.RUNNING && fence.mode() == CommandAction.FenceMode.FAST;
                state = PostgresState.FENCED;
                upstream = null;
                yield true;
            }
            case CommandAction.Resume ignored -> {
                state = PostgresState.RUNNING;
                stoppedCleanly = false;
                yield true;
            }
            case CommandAction.Synchronize synchronize -> {
                syncQuorum = synchronize.synchronous();
                yield isPrimary();
            }
            case CommandAction.Verify ignored -> isPrimary();
            case CommandAction.DropSlots drop -> slots.removeAll(drop.names()) || isPrimary();
            case CommandAction.Configure configure -> {
                boolean valid = !configure.parameters().containsKey(rejectedParameter);
                if (valid) {
                    parameters = configure.parameters();
                    rejected = Optional.empty();
                } else {
                    rejected = Optional.of(new NodeParameters.RejectedParameters(
                            ServerParameters.digest(configure.parameters()), rejectedParameter + " is invalid"));
                }
                yield valid;
            }
            case CommandAction.Restart restart -> {
                boolean restarts = !failsRestart;
                lastRestartId = restarts ? restart.id() : lastRestartId;
                sharedBuffers = restarts ? parameters.getOrDefault("shared_buffers", "") : sharedBuffers;
                yield restarts;
            }
            case CommandAction.Lease granted -> {
                lease = Optional.of(granted.until().minus(Duration.ofSeconds(sequence)));
                yield true;
            }
            case CommandAction.Release ignored -> {
                lease = Optional.empty();
                yield true;
            }
        };
    }

    private boolean install(CommandAction.Restore restore) {
        if (!restoredBy.equals(Optional.of(restore.job()))) {
            Integer stagedTimeline = state == PostgresState.RUNNING ? null : staged.remove(restore.job());
            if (stagedTimeline == null) {
                return false;
            }
            restoredBy = Optional.of(restore.job());
            timeline = stagedTimeline;
            syncQuorum = restore.synchronous();
            parameters = restore.parameters();
        }
        stoppedCleanly = false;
        becomePrimary(timeline, flushLsn);
        return true;
    }

    private void becomePrimary(int newTimeline, long from) {
        state = PostgresState.RUNNING;
        role = Optional.of(PostgresRole.PRIMARY);
        promotable = Promotable.NO;
        upstream = null;
        timeline = newTimeline;
        forkedAt = from;
    }

    private boolean follow(NodeId source) {
        if (state == PostgresState.ABSENT) {
            restoredBy = Objects.requireNonNull(peers.get(source)).restoredBy;
        }
        state = PostgresState.RUNNING;
        stoppedCleanly = false;
        role = Optional.of(PostgresRole.STANDBY);
        promotable = Promotable.NO;
        upstream = source;
        receiveWal();
        return true;
    }

    private void receiveWal() {
        if (upstream != null) {
            FakeAgent source = Objects.requireNonNull(peers.get(upstream));
            if (!source.unreachable) {
                source.slots.add(SlotName.of(node));
                timeline = source.timeline;
                flushLsn = source.flushLsn;
                forkedAt = source.forkedAt;
            }
        }
    }

    private AgentReport report() {
        receiveWal();
        boolean running = state == PostgresState.RUNNING;
        return new AgentReport(
                "one",
                ++sequence,
                Duration.ofNanos(System.nanoTime()),
                cluster,
                node,
                accepted,
                Optional.empty(),
                state,
                Optional.empty(),
                role,
                promotable,
                stoppedCleanly,
                running || stoppedCleanly
                        ? Optional.of(new WalPosition(timeline, new Lsn(flushLsn)))
                        : Optional.empty(),
                running ? Optional.of(new Lsn(forkedAt)) : Optional.empty(),
                Optional.ofNullable(upstream)
                        .filter(source -> !detectsUpstreamCrash
                                || Objects.requireNonNull(peers.get(source)).state != PostgresState.CRASHED),
                isPrimary() ? Optional.of(sender()) : Optional.empty(),
                Optional.ofNullable(clonedBy),
                Optional.empty(),
                List.of(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                List.of(),
                Optional.ofNullable(lastRestartId),
                Optional.of(new NodeParameters(
                        ServerParameters.digest(parameters),
                        rejected,
                        pendingRestart(),
                        Map.of(),
                        List.of(),
                        List.of(),
                        List.of())),
                List.copyOf(slots),
                new DataLossExposure(lease, Optional.empty(), List.of()));
    }

    private List<String> pendingRestart() {
        return sharedBuffers.equals(parameters.getOrDefault("shared_buffers", ""))
                ? List.of()
                : List.of("shared_buffers");
    }

    private AgentReport.Sender sender() {
        Map<NodeId, Lsn> flushed = new HashMap<>();
        peers.values().stream()
                .filter(peer -> node.equals(peer.upstream) && !peer.unreachable)
                .forEach(peer -> flushed.put(peer.node, new Lsn(flushLsn)));
        return new AgentReport.Sender(syncQuorum, Lsn.ZERO, flushed);
    }

    public void requireReachable() {
        if (unreachable) {
            throw new ResourceAccessException(node + " is unreachable");
        }
    }
}
