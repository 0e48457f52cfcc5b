package dev.holdfast.simulation;

import dev.holdfast.failover.promotion.model.NodeCommand;
import dev.holdfast.failover.promotion.model.NodeObservation;
import dev.holdfast.model.health.ProbeOutcome;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.postgres.DataLossExposure;
import dev.holdfast.model.postgres.DivergedWal;
import dev.holdfast.model.postgres.Drift;
import dev.holdfast.model.postgres.Lsn;
import dev.holdfast.model.postgres.NodeConditions;
import dev.holdfast.model.postgres.NodeProblem;
import dev.holdfast.model.postgres.ReplicationSlot;
import dev.holdfast.model.postgres.WalPosition;
import dev.holdfast.model.postgres.WriteEvidence;
import dev.holdfast.model.replication.FencingToken;
import dev.holdfast.model.replication.PrimaryState.TimelineStart;
import dev.holdfast.model.replication.Promotable;
import dev.holdfast.model.replication.ServerRole;
import dev.holdfast.model.replication.ServerState;
import dev.holdfast.model.replication.SyncQuorum;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A model of a machine with PostgreSQL and its agent, limited to the behavior that affects failover.
 *
 * <p>The WAL is a list of rows, and an LSN is a row count. As in PostgreSQL, histories are distinguished only by
 * timeline ID, and a promoted node takes the next ID that it knows of, so two nodes may choose the same ID.
 */
final class SimulatedNode {

    /** One WAL row. Rows are compared by identity, because two nodes may write different rows at the same position. */
    static final class Row {
        final int timeline;
        final boolean cancelled;

        Row(int timeline, boolean cancelled) {
            this.timeline = timeline;
            this.cancelled = cancelled;
        }
    }

    private static final int STREAM_INTERVAL = 20;

    /** The maximum time from lease expiry until the server has stopped, on the machine's clock. */
    private static final int STOP_DELAY = 100;

    private static final int LEASE_CHECK_INTERVAL = 40;

    final NodeId id;
    final String name;
    private final SimulationWorld world;

    /** The speed of the machine's clock relative to simulated time. */
    private final double clockRate;

    // Persistent state.
    private FencingToken accepted = new FencingToken(1, 1);
    final List<Row> wal = new ArrayList<>();
    private int flushed;
    private int timeline = 1;
    private List<TimelineStart> history = List.of(new TimelineStart(1, Lsn.ZERO));

    /** The history file of a timeline that this standby has not reached yet; empty if there is none. */
    private List<TimelineStart> targetHistory = List.of();

    private long reachesTargetAt;
    ServerRole role = ServerRole.STANDBY;
    private @Nullable SimulatedNode upstream;
    private boolean detached;
    private long detachedEpoch;
    private long preparedEpoch;
    private boolean stoppedCleanly;
    private SyncQuorum configuredQuorum = SyncQuorum.NONE;
    private boolean leased;
    private final List<DivergedWal> diverged = new ArrayList<>();
    private @Nullable FencingToken clonedBy;
    private @Nullable String lastRestartId;
    private @Nullable String installedRestore;

    /** A restore has fenced the server, which stays stopped when the machine restarts. */
    private boolean staysFenced;

    /** A fence has interrupted a rewind or a clone, so only a clone makes the data usable. */
    private boolean incomplete;

    long generation;

    // Volatile state.
    ServerState postgres = ServerState.RUNNING;
    boolean agentUp = true;
    private boolean poweredOff;
    boolean frozen;
    boolean diskFull;
    boolean hangsOnPromotion;
    boolean crashesOnPromotion;
    boolean rewindFails;
    boolean mayReachTimelineLate;

    /** Drift: commits are acknowledged without waiting for the quorum. */
    boolean commitsDoNotWait;

    /** A foreign WAL receiver confirms every write under this standby's name without storing it. */
    @Nullable
    NodeId impersonated;

    /** The drift that the agent has detected. */
    List<Drift> drift = List.of();

    private boolean rolledBack;
    /** Whether the agent has found WAL that its upstream, a primary on the same timeline, lacks. */
    private boolean aheadOfPrimary;
    /** When the server last stopped running, on the machine's clock. */
    private long stoppedAt;
    /** The additional time, in milliseconds, that the next start as a standby takes. */
    long standbyRecoveryDelay;

    /** The additional time, in milliseconds, that the next start as primary takes. */
    long recoveryDelay;

    private boolean promoting;
    private boolean stopping;
    private boolean acceptsClients = true;
    private long incarnation;
    private long task;
    private @Nullable NodeId taskUpstream;
    private long taskEpoch;
    private boolean cloning;
    private long instance = 1;
    private long agentStartedAt;
    private long leaseUntil;

    /** The highest LSN of the cluster that the agent has seen since it started. */
    private Optional<Lsn> lastKnownLsn = Optional.empty();

    private Optional<WalPosition> confirmed = Optional.empty();

    private long settingsTask;
    private final SynchronousCommit commit = new SynchronousCommit();
    private @Nullable SimulatedNode receivesFrom;
    private long receivedAt;
    private final List<Runnable> backlog = new ArrayList<>();

    SimulatedNode(SimulationWorld world, String name, double clockRate) {
        this.world = world;
        this.name = name;
        this.clockRate = clockRate;
        this.id = new NodeId(name);
    }

    void startAsPrimary(SyncQuorum syncQuorum) {
        role = ServerRole.PRIMARY;
        configuredQuorum = syncQuorum;
        commit.start(syncQuorum, 0);
    }

    void startFollowing(SimulatedNode primary) {
        upstream = primary;
        world.scheduler.after(world.random.nextInt(LEASE_CHECK_INTERVAL), this::checkLeasePeriodically);
        // Stagger the timers so that the nodes do not run in lockstep.
        world.scheduler.after(world.random.nextInt(STREAM_INTERVAL), this::streamPeriodically);
    }

    /** Runs the work, or defers it while the node is frozen. */
    private void run(Runnable work) {
        if (frozen) {
            backlog.add(work);
        } else {
            work.run();
        }
    }

    private void runLater(long millis, Runnable work) {
        long expectedIncarnation = incarnation;
        world.scheduler.after(
                millis,
                () -> run(() -> {
                    if (expectedIncarnation == incarnation) {
                        work.run();
                    }
                }));
    }

    // ---- the agent ----

    NodeObservation report() {
        SimulatedNode source = upstream;
        boolean streams = role == ServerRole.STANDBY
                && postgres == ServerState.RUNNING
                && source != null
                && source == receivesFrom
                && SynchronousCommit.isConnected(world.now(), receivedAt);
        boolean isPrimary = role == ServerRole.PRIMARY && postgres == ServerState.RUNNING && commit.isSettled();
        return new NodeObservation(
                id,
                accepted,
                postgres,
                role,
                promotable(),
                new NodeObservation.WalEnd(
                        stoppedCleanly,
                        postgres == ServerState.RUNNING || stoppedCleanly
                                ? new WalPosition(timeline, new Lsn(flushed))
                                : new WalPosition(0, Lsn.ZERO),
                        history.getLast().at(),
                        Optional.empty()),
                streams ? Optional.of(Objects.requireNonNull(source).id) : Optional.empty(),
                isPrimary
                        ? Optional.of(new NodeObservation.Sender(
                                commit.effective(), new Lsn(commit.since()), commit.connected(world.now())))
                        : Optional.empty(),
                new NodeObservation.Clock(Long.toString(instance), Duration.ofMillis(clock() - agentStartedAt)),
                new DataLossExposure(
                        leased ? Optional.of(Duration.ofMillis(Math.max(0, leaseUntil - clock()))) : Optional.empty(),
                        lastKnownLsn,
                        diverged,
                        drift,
                        new NodeConditions(
                                        Optional.empty(),
                                        Duration.ZERO,
                                        List.of(),
                                        Optional.empty(),
                                        aheadOfPrimary
                                                ? List.of(
                                                        new NodeProblem(NodeProblem.Type.AHEAD_OF_PRIMARY, "is ahead"))
                                                : List.of(),
                                        confirmed(isPrimary),
                                        Optional.empty(),
                                        postgres == ServerState.RUNNING
                                                ? Duration.ZERO
                                                : Duration.ofMillis(clock() - Math.max(agentStartedAt, stoppedAt)),
                                        List.of(),
                                        Optional.empty(),
                                        WriteEvidence.NONE)
                                .withLogicalSlots(slots(isPrimary).stream()
                                        .map(ReplicationSlot::name)
                                        .toList())
                                .withReplicationSlots(Optional.of(slots(isPrimary)))),
                new NodeObservation.MaintenanceState(
                        Optional.ofNullable(clonedBy),
                        postgres == ServerState.RUNNING ? Optional.ofNullable(lastRestartId) : Optional.empty(),
                        Optional.empty(),
                        Set.of()),
                new NodeObservation.Freshness(Duration.ZERO, false));
    }

    /** A third of the nodes cannot synchronize the primary's failover slot. */
    private List<ReplicationSlot> slots(boolean isPrimary) {
        boolean hasSlot = world.hasFailoverSlot && (isPrimary || Math.floorMod(name.hashCode() + world.seed, 3) != 0);
        return hasSlot
                ? List.of(new ReplicationSlot(
                        "cdc", ReplicationSlot.Kind.LOGICAL, true, true, false, false, 0, Optional.empty()))
                : List.of();
    }

    private Optional<WalPosition> confirmed(boolean isPrimary) {
        if (isPrimary) {
            commit.effective()
                    .confirmedLsn(commit.connected(world.now()))
                    .filter(lsn -> confirmed
                            .filter(highest -> highest.timeline() == timeline && lsn.isBefore(highest.flushed()))
                            .isEmpty())
                    .ifPresent(lsn -> confirmed = Optional.of(new WalPosition(timeline, lsn)));
        }
        return confirmed;
    }

    private Promotable promotable() {
        if (promoting || role != ServerRole.STANDBY) {
            return Promotable.NO;
        }
        return detached ? Promotable.DETACHED : preparedEpoch == accepted.epoch() ? Promotable.PREPARED : Promotable.NO;
    }

    /** The agent's monotonic clock, in milliseconds. */
    private long clock() {
        return (long) (world.now() * clockRate);
    }

    /** Runs work on the agent. It is dropped while the agent is down, and deferred while the node is frozen. */
    void runOnAgent(Runnable work) {
        run(() -> {
            if (agentUp) {
                work.run();
            }
        });
    }

    /**
     * Responds to a health check: late if the node is frozen, and never if it is powered off. A server in recovery also
     * responds.
     */
    void check(Consumer<ProbeOutcome> callback) {
        run(() -> {
            if (!poweredOff) {
                boolean listens =
                        postgres == ServerState.RUNNING || (postgres == ServerState.STARTING && !isResyncing());
                callback.accept(listens ? ProbeOutcome.SUCCESS : ProbeOutcome.REFUSED);
            }
        });
    }

    void execute(NodeCommand order) {
        FencingToken token = order.fencingToken();
        if (!accept(token, order)) {
            return;
        }
        switch (order) {
            case NodeCommand.Create ignored ->
                throw new IllegalStateException("Create is not simulated: the cluster already has a primary");
            case NodeCommand.Detach ignored -> detach(token);
            case NodeCommand.Prepare ignored -> prepare(token);
            case NodeCommand.Promote promote -> promote(promote);
            case NodeCommand.Follow follow -> follow(world.node(follow.upstream()), token, Optional.empty());
            case NodeCommand.Reinitialize clone ->
                follow(
                        world.node(clone.upstream()),
                        token,
                        Optional.of(clone.since().orElse(new FencingToken(token.epoch(), 0))));
            case NodeCommand.DropSlots ignored ->
                throw new IllegalStateException("DropSlots is not simulated: the cluster never removes nodes");
            case NodeCommand.Configure ignored ->
                throw new IllegalStateException("Configure is not simulated: the cluster declares no parameters");
            case NodeCommand.Restart restart -> restart(restart.id());
            case NodeCommand.Fence fence -> fence(fence.mode());
            case NodeCommand.Resume resume -> {
                if (resume.minimumPosition().filter(this::detectsRollback).isEmpty()) {
                    resume();
                }
            }
            case NodeCommand.Synchronize command -> applyQuorum(command.syncQuorum());
            case NodeCommand.Lease lease -> acquireLease(lease);
            case NodeCommand.Release ignored -> {
                if (role == ServerRole.PRIMARY) {
                    leased = false;
                }
            }
            case NodeCommand.Verify _, NodeCommand.PausePoolers _ ->
                throw new IllegalStateException(order + " is simulated by the controller, not by the agent");
        }
    }

    private boolean accept(FencingToken token, Object command) {
        if (world.options.isStale(token, accepted)) {
            world.trace.log(() -> name + " rejects " + command + "; its accepted token is " + accepted);
            return false;
        }
        if (token.compareTo(accepted) > 0) {
            accepted = token;
        }
        return true;
    }

    /** Returns the first rows of this node's history, as recovered from a backup, followed by a new timeline. */
    SimulatedRestore.StagedData recover(String restore, int newTimeline) {
        int end = world.random.nextInt(flushed + 1);
        List<TimelineStart> starts = new ArrayList<>(history);
        starts.removeIf(start -> start.at().value() > end || start.timeline() >= newTimeline);
        starts.add(new TimelineStart(newTimeline, new Lsn(end)));
        return new SimulatedRestore.StagedData(restore, List.copyOf(wal.subList(0, end)), List.copyOf(starts));
    }

    /** Stops the server, whatever it is doing. Returns whether the command is done. */
    boolean fenceForRestore(FencingToken token) {
        if (!accept(token, "the fence of a restore")) {
            return false;
        }
        if (isResyncing() || promoting) {
            incomplete = isResyncing();
            stopPostgres(ServerState.FENCED);
        }
        fence(NodeCommand.ShutdownMode.FAST);
        staysFenced = postgres == ServerState.FENCED;
        return staysFenced;
    }

    /** Replaces the data once, and starts it as the primary. Returns whether the command is done. */
    boolean install(FencingToken token, SimulatedRestore.StagedData data) {
        if (!accept(token, data.restore())) {
            return false;
        }
        if (!data.restore().equals(installedRestore) && postgres == ServerState.FENCED) {
            world.trace.log(() -> name + " installs " + data.restore());
            installedRestore = data.restore();
            wal.clear();
            wal.addAll(data.wal());
            flushed = wal.size();
            setHistory(data.history());
            role = ServerRole.PRIMARY;
            upstream = null;
            detached = false;
            leased = false;
            incomplete = false;
            clonedBy = null;
            configuredQuorum = SyncQuorum.NONE;
            generation = world.nextGeneration();
            world.invariants.onInstalled(this);
        }
        if (!data.restore().equals(installedRestore)) {
            return false;
        }
        resume();
        return postgres == ServerState.RUNNING;
    }

    private void acquireLease(NodeCommand.Lease lease) {
        boolean isPrimary = role == ServerRole.PRIMARY
                || promoting
                || (detached && detachedEpoch == lease.fencingToken().epoch());
        boolean isForThisInstance = lease.instance().equals(Long.toString(instance));
        long until = agentStartedAt + lease.until().toMillis();
        if (isPrimary && isForThisInstance && until > clock()) {
            if (!leased) {
                world.trace.log(() -> name + " acquires a lease");
            }
            leased = true;
            leaseUntil = Math.max(leaseUntil, until);
        }
    }

    /** Enforces the lease. The agent does this, or its watchdog while the agent is down. */
    private void checkLeasePeriodically() {
        run(this::stopIfLeaseExpired);
        world.scheduler.after(LEASE_CHECK_INTERVAL, this::checkLeasePeriodically);
    }

    private boolean stopIfLeaseExpired() {
        boolean expired =
                leased && role == ServerRole.PRIMARY && clock() >= leaseUntil + STOP_DELAY - LEASE_CHECK_INTERVAL;
        if (expired && (postgres == ServerState.RUNNING || (postgres == ServerState.STARTING && !isResyncing()))) {
            world.trace.log(() -> name + "'s lease has expired");
            stopPostgres(agentUp ? ServerState.FENCED : ServerState.CRASHED);
        }
        return expired;
    }

    private void detach(FencingToken token) {
        if (role == ServerRole.PRIMARY || promoting || hasUnusableData()) {
            return;
        }
        leased = false;
        if (!detached) {
            world.trace.log(() -> name + " detaches at " + flushed + " of timeline " + timeline);
        }
        upstream = null;
        task++;
        detached = true;
        detachedEpoch = token.epoch();
        if (postgres == ServerState.FENCED) {
            start();
        }
    }

    private void prepare(FencingToken token) {
        if (role == ServerRole.STANDBY && !promoting && upstream != null && postgres == ServerState.RUNNING) {
            preparedEpoch = token.epoch();
        }
    }

    private boolean isPromotableIn(long epoch) {
        return detached ? detachedEpoch == epoch : preparedEpoch == epoch;
    }

    private void promote(NodeCommand.Promote command) {
        if (role == ServerRole.PRIMARY
                || promoting
                || !isPromotableIn(command.fencingToken().epoch())
                || (leased && clock() >= leaseUntil)
                || postgres != ServerState.RUNNING) {
            return;
        }
        promoting = true;
        if (crashesOnPromotion) {
            crashesOnPromotion = false;
            runLater(10, this::crashPostgres);
        }
        world.trace.log(() -> name + " begins its promotion in epoch "
                + command.fencingToken().epoch());
        runLater(hangsOnPromotion ? 6000 : 50 + world.random.nextInt(100), () -> {
            if (!promoting) {
                return;
            }
            promoting = false;
            detached = false;
            role = ServerRole.PRIMARY;
            flushed = wal.size();
            // PostgreSQL continues the history of its target timeline, even if it has not reached that timeline.
            List<TimelineStart> starts = new ArrayList<>(targetHistory.isEmpty() ? history : targetHistory);
            starts.add(new TimelineStart(starts.getLast().timeline() + 1, new Lsn(wal.size())));
            setHistory(starts);
            configuredQuorum = command.syncQuorum();
            commit.start(configuredQuorum, wal.size());
            acceptsClients = true;
            generation = world.nextGeneration();
            world.trace.log(() ->
                    name + " is primary on timeline " + timeline + " from " + wal.size() + " with " + configuredQuorum);
            world.invariants.onPromoted(this, command.fencingToken().epoch());
        });
    }

    private boolean isResyncing() {
        return postgres == ServerState.STARTING && taskUpstream != null;
    }

    /** Returns whether the data directory is being replaced, so that no decision relies on it. */
    boolean hasUnusableData() {
        return isResyncing() || incomplete;
    }

    /**
     * Makes the node a standby of {@code source}.
     *
     * @param cloneSince the lowest token of this epoch at which an existing clone is sufficient; empty if no clone is
     *     required
     */
    private void follow(SimulatedNode source, FencingToken token, Optional<FencingToken> cloneSince) {
        if (source == this || promoting) {
            return;
        }
        boolean reclone = cloneSince.isPresent();
        FencingToken by = clonedBy;
        boolean clonedAlready = by != null
                && by.epoch() == token.epoch()
                && cloneSince.filter(since -> by.compareTo(since) < 0).isEmpty();
        if (isResyncing() && source.id.equals(taskUpstream) && taskEpoch == token.epoch() && (!reclone || cloning)) {
            return;
        }
        detached = false;
        preparedEpoch = 0;
        leased = false;
        if ((reclone && !clonedAlready) || incomplete) {
            resync(source, token, true);
        } else if (role == ServerRole.PRIMARY || isResyncing()) {
            resync(source, token, cloning && isResyncing());
        } else {
            if (upstream != source) {
                world.trace.log(() -> name + " follows " + source.name);
            }
            upstream = source;
            if (postgres == ServerState.FENCED || postgres == ServerState.STOPPED) {
                start();
            }
        }
    }

    /** Stops the server, rewinds or clones it, and starts it as a standby of the source. */
    private void resync(SimulatedNode source, FencingToken token, boolean reclone) {
        stopPostgres(ServerState.STARTING);
        staysFenced = false;
        incomplete = false;
        role = ServerRole.STANDBY;
        upstream = source;
        taskUpstream = source.id;
        taskEpoch = token.epoch();
        cloning = reclone;
        long current = ++task;
        world.trace.log(() -> name + (reclone ? " clones " : " rewinds to ") + source.name);
        runLater(100 + world.random.nextInt(300), () -> copyFrom(source, token, reclone, current));
    }

    private void copyFrom(SimulatedNode source, FencingToken token, boolean reclone, long current) {
        if (current != task) {
            return;
        }
        boolean possible = source.postgres == ServerState.RUNNING
                && source.role == ServerRole.PRIMARY
                && !source.frozen
                && !diskFull
                && world.network.canReach(name, source.name)
                && world.network.canReach(source.name, name);
        if (!possible) {
            runLater(200, () -> copyFrom(source, token, reclone, current));
            return;
        }
        if (!reclone && (rewindFails || conflictsWith(source))) {
            resync(source, token, true);
            return;
        }
        if (reclone || !isOnHistoryOf(source)) {
            // pg_rewind does nothing if the timeline IDs are equal, so only a clone is safe in that case.
            if (reclone || timeline != source.timeline) {
                recordDivergedWal(source, token);
                wal.clear();
                wal.addAll(source.wal);
                flushed = wal.size();
                setHistory(source.history);
            }
        }
        if (reclone) {
            clonedBy = token;
        }
        taskUpstream = null;
        cloning = false;
        aheadOfPrimary = false;
        postgres = ServerState.RUNNING;
        world.trace.log(() -> name + " is a standby of " + source.name + " again, at " + flushed);
    }

    /** Records the diverged WAL. If the timeline IDs are equal, the fork point cannot be determined. */
    private void recordDivergedWal(SimulatedNode source, FencingToken token) {
        int shared = 0;
        while (shared < Math.min(wal.size(), source.wal.size()) && wal.get(shared) == source.wal.get(shared)) {
            shared++;
        }
        Optional<DivergedWal.Extent> extent = timeline == source.timeline
                ? Optional.empty()
                : Optional.of(new DivergedWal.Extent(new Lsn(shared), new Lsn(wal.size()), wal.size() - shared));
        diverged.add(new DivergedWal(token.epoch(), extent, Optional.of("retained")));
    }

    private boolean isOnHistoryOf(SimulatedNode source) {
        return source.isOnHistory(timeline, flushed) && (timeline != source.timeline || flushed <= source.flushed);
    }

    private void setHistory(List<TimelineStart> starts) {
        history = List.copyOf(starts);
        timeline = history.getLast().timeline();
        targetHistory = List.of();
    }

    private void fence(NodeCommand.ShutdownMode mode) {
        if (postgres == ServerState.FENCED || stopping || isResyncing() || promoting) {
            return;
        }
        if (mode == NodeCommand.ShutdownMode.FAST
                && postgres == ServerState.RUNNING
                && role == ServerRole.PRIMARY
                && !diskFull) {
            world.trace.log(() -> name + " stops");
            stopping = true;
            commit.endSessions();
            wal.add(new Row(timeline, false));
            flushed = wal.size();
            runLater(60 + world.random.nextInt(100), () -> {
                stopPostgres(ServerState.FENCED);
                stoppedCleanly = true;
                world.trace.log(() -> name + " has stopped cleanly at " + flushed);
            });
            return;
        }
        world.trace.log(() -> name + " is fenced");
        boolean clean = stoppedCleanly && postgres == ServerState.STOPPED;
        stopPostgres(ServerState.FENCED);
        stoppedCleanly = clean;
    }

    /** Replaces the data directory of a stopped node with an older copy. */
    void rollBack(int rows) {
        world.trace.log(() -> name + " is rolled back by " + rows + " rows");
        flushed = Math.max(0, flushed - rows);
        wal.subList(flushed, wal.size()).clear();
        rolledBack = true;
    }

    private boolean detectsRollback(WalPosition minimum) {
        boolean behind = role == ServerRole.PRIMARY
                && (timeline < minimum.timeline() || flushed < minimum.flushed().value());
        if (behind && !rolledBack) {
            throw new InvariantViolation(
                    name + " at " + flushed + " would be falsely detected as rolled back from " + minimum);
        }
        if (behind) {
            drift = List.of(new Drift(Instant.EPOCH, "rolled back", true, false));
        }
        return behind;
    }

    private void resume() {
        boolean mayRun = !leased || clock() < leaseUntil;
        if (role == ServerRole.PRIMARY
                && mayRun
                && postgres != ServerState.RUNNING
                && postgres != ServerState.STARTING
                && !diskFull) {
            start();
        }
    }

    /** Restarts the server once for each ID, regardless of which command requests it. */
    private void restart(String id) {
        if (id.equals(lastRestartId)
                || promoting
                || stopping
                || postgres == ServerState.FENCED
                || postgres == ServerState.STARTING
                || diskFull) {
            return;
        }
        lastRestartId = id;
        world.trace.log(() -> name + " restarts for " + id);
        start();
    }

    /**
     * Each WAL sender applies new settings independently. Until all have, the old settings can also release waiting
     * commits.
     */
    private void applyQuorum(SyncQuorum syncQuorum) {
        if (role != ServerRole.PRIMARY || promoting) {
            return;
        }
        if (configuredQuorum.equals(syncQuorum)) {
            return;
        }
        configuredQuorum = syncQuorum;
        if (postgres != ServerState.RUNNING) {
            return;
        }
        commit.reconfigure(syncQuorum);
        world.trace.log(() -> name + " is configured with " + syncQuorum);
        long current = ++settingsTask;
        runLater(1 + world.random.nextInt(30), () -> {
            if (current == settingsTask) {
                commit.settle(wal.size());
            }
        });
    }

    // ---- PostgreSQL ----

    private void start() {
        stopPostgres(ServerState.STARTING);
        staysFenced = false;
        world.trace.log(() -> name + " starts as " + role);
        runLater(
                100 + world.random.nextInt(150) + (role == ServerRole.PRIMARY ? recoveryDelay : standbyRecoveryDelay),
                this::finishStartup);
    }

    private void finishStartup() {
        if (postgres != ServerState.STARTING) {
            return;
        }
        if (diskFull) {
            runLater(200, this::finishStartup);
            return;
        }
        postgres = ServerState.RUNNING;
        stoppedCleanly = false;
        standbyRecoveryDelay = 0;
        if (role == ServerRole.PRIMARY && rolledBack) {
            // The WAL of the start itself can overtake a standby that is slightly ahead.
            for (int count = world.random.nextInt(30); count > 0; count--) {
                wal.add(new Row(timeline, false));
            }
            flushed = wal.size();
        }
        if (role == ServerRole.PRIMARY) {
            recoveryDelay = 0;
            commit.start(configuredQuorum, wal.size());
            // Rows that were written before the crash and never acknowledged are visible now.
            acceptsClients = false;
        }
    }

    private void stopPostgres(ServerState state) {
        incarnation++;
        if (postgres == ServerState.RUNNING) {
            stoppedAt = clock();
        }
        postgres = state;
        stopping = false;
        promoting = false;
        stoppedCleanly = false;
        taskUpstream = null;
        commit.stop();
        receivesFrom = null;
        while (wal.size() > flushed) {
            wal.removeLast();
        }
    }

    void crashPostgres() {
        if (postgres == ServerState.RUNNING || (postgres == ServerState.STARTING && taskUpstream == null)) {
            world.trace.log(() -> name + "'s PostgreSQL exits");
            stopPostgres(ServerState.CRASHED);
            if (role == ServerRole.STANDBY && agentUp) {
                world.scheduler.after(
                        300,
                        () -> run(() -> {
                            if (agentUp && postgres == ServerState.CRASHED && role == ServerRole.STANDBY) {
                                start();
                            }
                        }));
            }
        }
    }

    void crashMachine() {
        world.trace.log(() -> name + " loses power");
        backlog.clear();
        frozen = false;
        agentUp = false;
        poweredOff = true;
        leaseUntil = 0; // The lease belonged to the previous boot.
        boolean resyncing = isResyncing();
        NodeId source = taskUpstream;
        stopPostgres(resyncing ? ServerState.STARTING : staysFenced ? ServerState.FENCED : ServerState.STOPPED);
        if (resyncing) {
            // An incomplete data directory remains incomplete after the crash.
            taskUpstream = source;
            taskEpoch = -1;
        }
    }

    void boot() {
        if (agentUp) {
            return;
        }
        world.trace.log(() -> name + " boots");
        startAgent();
    }

    /** Kills the agent. The server keeps running until its lease, if it needs one, expires. */
    void killAgent() {
        if (agentUp) {
            world.trace.log(() -> name + "'s agent crashes");
            agentUp = false;
        }
    }

    void restartAgent() {
        if (!agentUp) {
            world.trace.log(() -> name + "'s agent restarts");
            startAgent();
        }
    }

    private void startAgent() {
        agentUp = true;
        poweredOff = false;
        instance++;
        agentStartedAt = clock();
        confirmed = Optional.empty();

        lastKnownLsn = Optional.empty();
        if (role == ServerRole.STANDBY && (postgres == ServerState.STOPPED || postgres == ServerState.CRASHED)) {
            start();
        }
    }

    void freeze() {
        world.trace.log(() -> name + " freezes");
        frozen = true;
    }

    void thaw() {
        if (frozen) {
            world.trace.log(() -> name + " thaws");
            frozen = false;
            // The lease is checked first after a pause, which ADR 14 does not guarantee on real machines.
            stopIfLeaseExpired();
            List<Runnable> late = List.copyOf(backlog);
            backlog.clear();
            late.forEach(this::run);
        }
    }

    /**
     * Writes one row if the node accepts writes. Some clients cancel the wait, which PostgreSQL reports as success with
     * a warning.
     */
    void write() {
        run(() -> {
            if (role != ServerRole.PRIMARY || postgres != ServerState.RUNNING || stopping) {
                return;
            }
            if (diskFull) {
                crashPostgres();
                return;
            }
            if (!acceptsClients) {
                acceptsClients = commit.hasCaughtUp();
                return;
            }
            if (stopIfLeaseExpired()) {
                return;
            }
            Row row = new Row(timeline, world.random.nextInt(40) == 0);
            wal.add(row);
            flushed = wal.size();
            lastKnownLsn = Optional.of(new Lsn(flushed));
            if (commitsDoNotWait) {
                world.invariants.onAcknowledged(this, row, wal.size());
            } else if (!row.cancelled) {
                commit.await(new SynchronousCommit.Session(row, wal.size()));
            }
            NodeId name = impersonated;
            if (name != null) {
                commit.recordFlush(name, wal.size(), world.now());
            }
            acknowledgeCommits();
        });
    }

    private void acknowledgeCommits() {
        commit.releaseSessions()
                .forEach(session -> world.invariants.onAcknowledged(this, session.row(), session.end()));
    }

    private void streamPeriodically() {
        run(this::requestWal);
        world.scheduler.after(STREAM_INTERVAL, this::streamPeriodically);
    }

    private void requestWal() {
        SimulatedNode source = upstream;
        if (source == null || role != ServerRole.STANDBY || postgres != ServerState.RUNNING || diskFull) {
            return;
        }
        int from = wal.size();
        int end = flushed;
        int streamTimeline = timeline;
        long expectedIncarnation = incarnation;
        long sourceIncarnation = source.incarnation;
        world.network.send(
                name,
                source.name,
                () -> source.run(() -> {
                    if (source.incarnation == sourceIncarnation) {
                        source.stream(this, from, end, streamTimeline, expectedIncarnation);
                    }
                }));
    }

    private void stream(SimulatedNode standby, int from, int end, int streamTimeline, long expectedIncarnation) {
        if (postgres != ServerState.RUNNING
                || (role != ServerRole.PRIMARY && !canStreamToStandby(from, streamTimeline))) {
            return;
        }
        boolean conflicts = standby.conflictsWith(this);
        if (role == ServerRole.PRIMARY && streamTimeline == timeline && (from > flushed || conflicts)) {
            world.network.send(
                    name,
                    standby.name,
                    () -> standby.runOnAgent(() -> {
                        standby.aheadOfPrimary |=
                                standby.upstream == this && standby.incarnation == expectedIncarnation;
                    }));
            return;
        }
        if (conflicts && role != ServerRole.PRIMARY) {
            return;
        }
        if (conflicts || from > flushed || !isOnHistory(streamTimeline, from)) {
            world.network.send(
                    name,
                    standby.name,
                    () -> standby.runOnAgent(() -> standby.onDivergence(this, expectedIncarnation)));
            return;
        }
        if (role == ServerRole.PRIMARY) {
            onStandbyFlush(standby, end);
        }
        List<Row> rows = List.copyOf(wal.subList(from, flushed));
        int current = timeline;
        List<TimelineStart> starts = history;
        world.network.send(
                name,
                standby.name,
                () -> standby.run(() -> standby.receive(this, from, rows, current, starts, expectedIncarnation)));
    }

    /**
     * Returns whether the WAL differs although the timeline history shows no fork there. Only modeled after a rollback,
     * so that the other runs prove that the controller handles reused timeline IDs without this comparison.
     */
    private boolean conflictsWith(SimulatedNode source) {
        int shared = Math.min(wal.size(), source.wal.size());
        return shared > 0
                && world.nodes.stream().anyMatch(node -> node.rolledBack)
                && source.isOnHistory(timeline, shared)
                && wal.get(shared - 1) != source.wal.get(shared - 1);
    }

    /** A standby may stream from a detached standby that is on the same timeline and is not behind it. */
    private boolean canStreamToStandby(int from, int streamTimeline) {
        return detached && !promoting && streamTimeline == timeline && from <= flushed;
    }

    private void onDivergence(SimulatedNode source, long expectedIncarnation) {
        if (upstream == source
                && incarnation == expectedIncarnation
                && postgres == ServerState.RUNNING
                && role == ServerRole.STANDBY
                && !promoting) {
            resync(source, accepted, false);
        }
    }

    private boolean isOnHistory(int streamTimeline, int from) {
        for (int index = 0; index < history.size(); index++) {
            if (history.get(index).timeline() == streamTimeline) {
                return history.stream()
                        .skip(index + 1L)
                        .allMatch(later -> from <= later.at().value());
            }
        }
        return false;
    }

    private void onStandbyFlush(SimulatedNode standby, int end) {
        commit.recordFlush(standby.id, end, world.now());
        acknowledgeCommits();
    }

    private void receive(
            SimulatedNode source,
            int from,
            List<Row> rows,
            int streamTimeline,
            List<TimelineStart> starts,
            long expectedIncarnation) {
        if (upstream != source
                || incarnation != expectedIncarnation
                || postgres != ServerState.RUNNING
                || role != ServerRole.STANDBY
                || wal.size() != from
                || promoting) {
            return;
        }
        aheadOfPrimary = false;
        receivesFrom = source;
        receivedAt = world.now();
        lastKnownLsn = Optional.of(new Lsn(from + rows.size()));
        if (mayReachTimelineLate
                && streamTimeline > timeline
                && from < starts.getLast().at().value()) {
            // The history file arrives before the rest of the previous timeline.
            if (!targetHistory.equals(starts)) {
                targetHistory = starts;
                reachesTargetAt = world.now() + (world.random.nextInt(2) == 0 ? world.random.nextInt(8000) : 0);
            }
            if (world.now() < reachesTargetAt) {
                return;
            }
        }
        setHistory(starts);
        if (rows.isEmpty()) {
            return;
        }
        wal.addAll(rows);
        runLater(1 + world.random.nextInt(2), () -> {
            flushed = wal.size();
            if (upstream == source) {
                int end = flushed;
                long sourceIncarnation = source.incarnation;
                world.network.send(
                        name,
                        source.name,
                        () -> source.run(() -> {
                            if (source.incarnation == sourceIncarnation && source.role == ServerRole.PRIMARY) {
                                source.onStandbyFlush(this, end);
                            }
                        }));
            }
        });
    }

    // ---- ground truth, for invariants ----

    boolean hasRow(Row row, int end) {
        return flushed >= end && wal.get(end - 1) == row;
    }

    FencingToken accepted() {
        return accepted;
    }

    /** Returns whether the node could currently acknowledge a write, given the standbys that are attached to it. */
    boolean couldAcknowledge() {
        if (role != ServerRole.PRIMARY || postgres != ServerState.RUNNING || stopping) {
            return false;
        }
        if (leased && clock() >= leaseUntil + STOP_DELAY) {
            return false;
        }
        return commit.possiblyEffective().stream().anyMatch(this::hasEnoughStandbys);
    }

    private boolean hasEnoughStandbys(SyncQuorum settings) {
        long attached = settings.standbys().stream()
                .map(world::node)
                .filter(node -> node.upstream == this && node.role == ServerRole.STANDBY)
                .count();
        return attached >= settings.required();
    }

    boolean impliesGuarantee(SyncQuorum guarantee) {
        return commit.implies(guarantee);
    }
}
