package dev.holdfast.agent.postgres;

import dev.holdfast.agent.disk.DurableFile;
import dev.holdfast.agent.process.OrdinaryUser;
import dev.holdfast.api.agent.AgentReport;
import dev.holdfast.api.agent.CheckAnswer;
import dev.holdfast.api.agent.CheckRequest;
import dev.holdfast.api.agent.ReloadAnswer;
import dev.holdfast.model.replication.DivergedTail;
import dev.holdfast.model.replication.Drift;
import dev.holdfast.model.replication.Lsn;
import dev.holdfast.model.replication.NodeParameters;
import dev.holdfast.model.replication.OrderNumber;
import dev.holdfast.model.replication.Position;
import dev.holdfast.model.replication.Synchronous;
import dev.holdfast.model.topology.Endpoint;
import dev.holdfast.model.topology.NodeId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Does to the node's server what orders ask. Every action may be repeated after a crash at any of its steps, and goes on from
 * what it finds. Actions are called one at a time; an interrupt ends one early. Looking ({@link #observe},
 * {@link #isRunning}) is safe at any time.
 */
public final class PostgresEngine {

    private static final Logger log = LoggerFactory.getLogger(PostgresEngine.class);

    /** Of who asks how the node is: it asks again soon. */
    private static final Duration GLANCE = Duration.ofSeconds(1);

    private final EngineSettings settings;
    private final Programs programs;
    private final InstantSource clock;
    private final LocalServer local;
    private final Replacement replacement;
    private final LostLog lostLog;
    private final LateArchiving lateArchiving;
    private final Following following;
    private final CommitSettings commits;
    private final Primacy primacy;
    private final Stopping stopping;
    private final Restarts restarts;
    private final Configuring configuring;
    private final CheckQuery checks;
    private final DurabilityAudit audit;
    private final FailoverPrerequisites prerequisites;

    private PostgresEngine(
            EngineSettings settings, Programs programs, Patience patience, InstantSource clock, Runnable onChange) {
        this.settings = settings;
        this.programs = programs;
        this.clock = clock;
        this.local = new LocalServer(settings, programs, patience, new DriftLog(clock, patience::now), onChange);
        this.audit = new DurabilityAudit(local);
        this.prerequisites = new FailoverPrerequisites(local);

        this.replacement = new Replacement(settings.data());
        this.lostLog = new LostLog(settings.log().resolveSibling("diverged-tail.json"), local);
        this.lateArchiving = new LateArchiving(local, programs, replacement, clock);
        StandbyCopies copies = new StandbyCopies(settings, programs, replacement);
        this.following = new Following(
                local, replacement, copies, new InPlaceRewind(local, programs, replacement, copies), lostLog, clock);
        this.commits = new CommitSettings(
                local, work -> Thread.ofVirtual().name("beside-commits").start(work));
        this.primacy = new Primacy(local, commits, onChange);
        this.stopping = new Stopping(local);
        this.restarts = new Restarts(settings);
        this.configuring = new Configuring(local, programs);
        this.checks = new CheckQuery(local);
    }

    /** @param onChange told, on some thread, when the server has ended, or has become a primary */
    public static PostgresEngine of(EngineSettings settings, Patience patience, InstantSource clock, Runnable onChange)
            throws PostgresException {
        Path folder = settings.programs()
                .or(() -> installed())
                .orElseThrow(() -> new PostgresException(
                        "no PostgreSQL is installed in the usual places; set holdfast.agent.postgres.programs"));
        Programs programs = new Programs(folder, new OrdinaryUser(settings.data(), settings.runAs()));
        return new PostgresEngine(settings, programs, patience, clock, onChange);
    }

    /**
     * What an action did.
     *
     * @param kept where replaced data are; empty when none were replaced
     */
    public record Done(String detail, Optional<Path> kept) {

        static Done with(String detail) {
            return new Done(detail, Optional.empty());
        }
    }

    /** Makes a new system and runs it as a primary whose commits wait for nobody. */
    public Done create() throws PostgresException, InterruptedException {
        if (!local.data().exists()) {
            local.requireNoData();
            programs.majorVersion();
            replacement.discardDraft();
            initialise(replacement.draft());
            replacement.putDraftInPlace(now());
        }
        if (!local.isRunning()) {
            primacy.begin();
        }
        return Done.with("a new database system was made");
    }

    /**
     * Stops receiving, for good; returns when the position that the server has reached is known.
     *
     * @param synchronous whom commits wait for once the server is promoted, if it is
     */
    public Done detach(Synchronous synchronous) throws PostgresException, InterruptedException {
        following.detach(synchronous);
        return Done.with("receives from nobody");
    }

    /** Whether the server is a standby that receives from nobody, and won't after a restart. */
    public boolean isDetached() throws PostgresException {
        return local.isRunning() && following.isDetached(observe());
    }

    /** The same, of what was just seen. */
    public boolean isDetached(Observation seen) throws PostgresException {
        return following.isDetached(seen);
    }

    /** Readies a standby, which goes on receiving, to become the primary whose commits wait for these standbys. */
    public Done prepare(Synchronous synchronous, Endpoint upstream) throws PostgresException, InterruptedException {
        return primacy.prepare(synchronous, upstream);
    }

    public boolean isPrepared(Synchronous synchronous) throws PostgresException {
        return local.isRunning() && Primacy.isPrepared(synchronous, observe());
    }

    /** Lets a detached or prepared standby become the primary. Its commits wait for these standbys from the first on. */
    public Done promote(Synchronous synchronous) throws PostgresException, InterruptedException {
        return primacy.promote(synchronous);
    }

    /** Ends a promotion that was ordered and may still come about. */
    public void callOffPromotion() throws PostgresException, InterruptedException {
        primacy.callOffPromotion();
    }

    /** Makes the server a standby that streams from the upstream, by the least that it takes. */
    public Done follow(Endpoint upstream, OrderNumber number) throws PostgresException, InterruptedException {
        return following.follow(upstream, number);
    }

    /** Whether the server streams from there, and will after a restart. */
    public boolean follows(Endpoint upstream) throws PostgresException {
        return local.isRunning() && following.follows(upstream, observe());
    }

    /** Clones the upstream and streams from it; what was here is kept beside it. */
    public Done reinitialise(Endpoint upstream, OrderNumber number) throws PostgresException, InterruptedException {
        return following.reinitialise(upstream, number);
    }

    /** The ends of the logs that were replaced here by other histories, oldest first; the newest few. */
    public List<DivergedTail> diverged() throws PostgresException {
        return lostLog.newest();
    }

    /** The order that made the present data by a clone; empty for original ones. */
    public Optional<OrderNumber> clonedBy() throws PostgresException {
        return local.clonedBy();
    }

    /**
     * Stops a primary that has a successor, as {@link #fence} does. However long its checkpoint takes, it serves meanwhile.
     *
     * @param lease what is left of it; empty for a server that needs none
     */
    public Done giveWay(Optional<Duration> lease) throws PostgresException, InterruptedException {
        stopping.giveWay(lease);
        return Done.with("stopped");
    }

    /** Stops the server, its sessions with it. Whoever starts it again starts a standby that receives from nobody. */
    public Done fence(boolean fast) throws PostgresException, InterruptedException {
        stopping.fence(fast);
        return Done.with("stopped");
    }

    /** Ends the server within moments and for certain, whatever else is being done to it. Safe at any time. */
    public void endAtOnce() throws PostgresException, InterruptedException {
        local.endAtOnce();
    }

    /** Stops the server in good order; it keeps its role. */
    public void shutDown() throws PostgresException, InterruptedException {
        local.stop();
    }

    /**
     * Stops the server in good order to be restarted, unless it has been restarted for this id. Whoever starts it meanwhile
     * starts a standby.
     */
    public void stopToRestart(String id) throws PostgresException, InterruptedException {
        if (restartedFor().filter(id::equals).isPresent()) {
            return;
        }
        restarts.begin(id);
        stopping.toRestart();
    }

    /** The id of the last restart, once a server runs that was started since. */
    public Optional<String> restartedFor() throws PostgresException {
        return restarts.done(local.isRunning());
    }

    /**
     * Has these parameters in the configuration, or fails and leaves it as it was.
     *
     * @param upstream of a standby
     */
    public Done configure(Map<String, String> parameters, Optional<Endpoint> upstream)
            throws PostgresException, InterruptedException {
        return configuring.configure(parameters, upstream);
    }

    public boolean isConfigured(Map<String, String> parameters) throws PostgresException {
        return configuring.isConfigured(parameters);
    }

    /** How the declared parameters stand; {@code seen} is empty when the server doesn't answer. */
    public NodeParameters parameters(Optional<Observation> seen) throws PostgresException {
        return configuring.state(seen);
    }

    /** Drops slots of standbys that are none any more; what streams by one is cut off. */
    public Done dropSlots(Set<String> names) throws PostgresException, InterruptedException {
        primacy.dropSlots(names);
        return Done.with("dropped: " + String.join(", ", new TreeSet<>(names)));
    }

    /** Whether nothing of the server runs, and whoever starts it starts a standby that receives from nobody. */
    public boolean isFenced() throws PostgresException {
        return !local.hasProcesses()
                && (!local.data().exists()
                        || (local.data().hasStandbySignal()
                                && local.data().hasSettings(local.asStandby(Optional.empty()))));
    }

    /** Runs the server as a standby of the upstream, or of nobody, and doesn't wait until it streams. */
    public Done resumeStandby(Optional<Endpoint> upstream) throws PostgresException, InterruptedException {
        local.endIfStopping();
        local.requireStandby();
        local.apply(local.asStandby(upstream), false);
        local.start();
        return Done.with("runs as a standby");
    }

    /**
     * Runs the server as the primary that it was, and lets clients in when its synchronous standbys have all it has.
     *
     * @throws PostgresException also if the server is stopped and its WAL ends before {@code minimumPosition}
     */
    public Done resumePrimary(Optional<Synchronous> synchronous, Optional<Position> minimumPosition)
            throws PostgresException, InterruptedException {
        return primacy.resume(synchronous, minimumPosition);
    }

    /** Writes and flushes a small file beside the data and the WAL. Blocks for as long as storage does. Safe at any time. */
    public void probeStorage() throws IOException {
        // A stopped server's directory may be in the middle of a copy or rewind.
        if (local.isRunning()) {
            local.data().probeStorage();
        }
    }

    /** Returns the most recent drift, oldest first. */
    public List<Drift> drift() {
        return local.drift().recent();
    }

    /** Returns whether {@code postgresql.auto.conf} overrides a setting that failover depends on. */
    public boolean hasSettingOverrides() throws PostgresException {
        return !new SettingOverrides(local.data()).find().isEmpty();
    }

    /** Removes those overrides and reloads the running server. */
    public void removeSettingOverrides() throws PostgresException {
        local.removeOverrides(local.data());
        local.sql().ask(settings.limits().call(), "SELECT pg_reload_conf()");
    }

    /** Returns a fault that would make the node fail its part in a failover, as of the last {@link #auditServer}. */
    public Optional<String> failoverObstacle() {
        return prerequisites.obstacle();
    }

    /** Runs the checks that apply in both roles. For the same thread as {@link #auditDurability}. */
    public void auditServer() throws PostgresException {
        audit.checkFsync();
        prerequisites.check();
    }

    /** Checks a primary for weakened commit settings and foreign WAL receivers. For one thread, beside any action. */
    public void auditDurability(Synchronous quorum) throws PostgresException {
        audit.run(quorum);
    }

    /** Whether the server will be, after a restart or a reload, the primary whose commits wait for these standbys. */
    public boolean isPrimaryOnDisk(Optional<Synchronous> synchronous) throws PostgresException {
        return primacy.isOnDisk(synchronous);
    }

    /** Lets commits wait for these standbys. Returns when no commit waits for fewer. */
    public Done synchronise(Synchronous synchronous) throws PostgresException, InterruptedException {
        return primacy.synchronise(synchronous);
    }

    /** Whether it is certain that no commit waits for others. */
    public boolean areInForce(Synchronous synchronous) throws PostgresException {
        return local.isRunning()
                && commits.in(observe())
                        .filter(known -> known.synchronous().equals(synchronous))
                        .isPresent();
    }

    /** What is certain of a primary's synchronous replication; {@code flushed} is of the standbys that are given. */
    public Optional<AgentReport.Sender> sender(Observation seen, Map<NodeId, Lsn> flushed) {
        return commits.in(seen).map(known -> new AgentReport.Sender(known.synchronous(), known.since(), flushed));
    }

    /** Writes a row with this number, for which the synchronous standbys are waited, and reads it back. */
    public Done verify(OrderNumber number) throws PostgresException {
        LedgerRow.write(local.sql(), settings.limits().call(), number);
        return Done.with("a row was written, acknowledged and read back");
    }

    public boolean hasLedgerRow(OrderNumber number) throws PostgresException {
        return local.sql().with(settings.limits().call(), connection -> LedgerRow.isThere(connection, number));
    }

    /** What a check returns here. Changes nothing, and may run beside any action. */
    public CheckAnswer check(CheckRequest request) throws InterruptedException {
        try {
            if (request.after().isPresent()) {
                checks.awaitApplied(request.after().get(), request.timeout());
                return CheckAnswer.of(checks.result(request.check(), request.timeout()), Optional.empty());
            }
            String result = checks.result(request.check(), request.timeout());
            // Whatever the query saw was in the log before this.
            return CheckAnswer.of(result, Optional.of(markLog()));
        } catch (PostgresException e) {
            return CheckAnswer.failed(String.valueOf(e.getMessage()));
        }
    }

    /** Has the server read its configuration files anew. Changes no file, and may run beside any action. */
    public ReloadAnswer reload() throws InterruptedException {
        try {
            return configuring.reload();
        } catch (PostgresException e) {
            return ReloadAnswer.failed(String.valueOf(e.getMessage()));
        }
    }

    /** Keeps clients out, and ends the sessions that they have; a wait for a standby is never answered. */
    public void keepClientsOut(Optional<Synchronous> synchronous) throws PostgresException, InterruptedException {
        primacy.keepClientsOut(synchronous);
    }

    public void letClientsIn(Optional<Synchronous> synchronous) throws PostgresException, InterruptedException {
        primacy.letClientsIn(synchronous);
    }

    public boolean keepsClientsOut() throws PostgresException {
        return local.data().exists() && local.data().isClosed();
    }

    /** Writes something into the log, for which no commit waits, and returns where it ends. */
    public Lsn markLog() throws PostgresException {
        return local.markLog();
    }

    /** Runs a standby that doesn't run: as it is, or, where it may have diverged, as {@link #follow} does. */
    public Done restoreStandby(Optional<Endpoint> upstream, OrderNumber number)
            throws PostgresException, InterruptedException {
        boolean asItIs = !local.unusableData().isSet() && local.data().exists() && !local.isPrimaryByItsData();
        return asItIs || upstream.isEmpty() ? resumeStandby(upstream) : follow(upstream.get(), number);
    }

    /** From now on, whoever starts the server starts a standby. */
    public void markAsStandby() throws PostgresException {
        local.markAsStandby();
    }

    public boolean isRunning() {
        return local.isRunning();
    }

    /** Whether the server has come up, by its own word, and hasn't been told to stop since; it may be silent all the same. */
    public boolean isReady() {
        return local.isReady();
    }

    /** Whether any process of the server is left, also one that has outlived the first. */
    public boolean hasProcesses() {
        return local.hasProcesses();
    }

    public boolean hasData() {
        return local.data().exists();
    }

    /** Whether data that don't run are marked as a standby's. */
    public boolean isMarkedAsStandby() {
        return local.data().hasStandbySignal();
    }

    /** Whether the server runs as a primary, or, when it doesn't run, did when it last ran. */
    public boolean isPrimaryByItsData() throws PostgresException {
        return local.data().exists() && local.isPrimaryByItsData();
    }

    /** Of the data, also when the server doesn't run; empty when there are none. */
    public Optional<String> systemIdentifier() throws PostgresException {
        return local.data().exists() ? Optional.of(local.data().control().systemIdentifier()) : Optional.empty();
    }

    public Observation observe() throws PostgresException {
        return local.observe();
    }

    /** A look that rather fails than takes long, and fails when the server takes no new sessions. */
    public Observation glance() throws PostgresException {
        local.requireDoorOpenLately(GLANCE);
        return local.observe(GLANCE);
    }

    /** Where a primary that was shut down cleanly ended: behind its last checkpoint. Empty for anything else. */
    public Optional<Position> cleanEnd() throws PostgresException {
        if (local.isRunning() || !local.data().exists()) {
            return Optional.empty();
        }
        ControlFile control = local.data().control();
        if (control.state() != ControlFile.State.SHUT_DOWN) {
            return Optional.empty();
        }
        return local.log()
                .endOfRecord(control.timeline(), control.checkpoint())
                .map(end -> new Position(Math.toIntExact(control.timeline()), end));
    }

    /** Where the timeline began: zero for the first; empty when that isn't known here. */
    public Optional<Lsn> forkedAt(long timeline) throws PostgresException {
        return local.log().forkedAt(timeline);
    }

    /** What the upstream says of this node: {@code sync}, {@code quorum}, {@code async}; empty when it doesn't receive. */
    public Optional<String> synchronousStateAt(Endpoint upstream) throws PostgresException {
        return local.at(upstream)
                .ask(
                        settings.limits().call(),
                        "SELECT sync_state FROM pg_stat_replication WHERE application_name = ?",
                        settings.node().value());
    }

    /** A look at the server that is repeated often. To be closed. */
    public ServerWatch watch() {
        return new ServerWatch(local, settings.limits().call());
    }

    public List<Path> keptData() throws PostgresException {
        return replacement.kept();
    }

    /**
     * Deletes replaced data that are older than the limit, or more than so many, oldest first; but none before the data that
     * are in place have shown to be of use. Takes as long as it takes to unlink them.
     */
    public void deleteReplaced(Duration limit, int copies) throws PostgresException {
        replacement.finishDeleting();
        // Looked for first: what is replaced from here on is not among them, whatever runs a moment later.
        List<Path> due = replacement.due(limit, copies, now());
        if (due.isEmpty() || !local.isRunning()) {
            return;
        }
        Observation seen = local.observe();
        if (seen.isStreaming() || !seen.inRecovery()) {
            for (Path path : due) {
                log.info("deletes the replaced data {}", path);
                replacement.delete(path);
            }
        }
    }

    /**
     * Archives log that a former primary had finished and not archived: this one, or the one in whose place it was promoted. For
     * one thread; takes as long as the archive takes.
     */
    public void archiveWhatWasLeft() throws PostgresException, InterruptedException {
        lateArchiving.look();
    }

    /** What of that can't be archived, and why; empty when there is no trouble. */
    public Optional<String> archivingTrouble() {
        return lateArchiving.trouble();
    }

    /** Keeps what the server prints from growing without limit. */
    public void boundLog() throws PostgresException {
        new ServerLog(settings.log()).bound();
    }

    private void initialise(Path folder) throws PostgresException, InterruptedException {
        Path passwordFile = folder.resolveSibling(folder.getFileName() + ".password");
        programs.makeFolder(folder);
        try {
            DurableFile.writeFor(folder, passwordFile, settings.access().password());
            try {
                programs.run(
                        "initdb",
                        List.of(
                                "-D",
                                folder.toString(),
                                "-U",
                                settings.access().username(),
                                "-A",
                                "scram-sha-256",
                                "--pwfile",
                                passwordFile.toString(),
                                "-E",
                                "UTF8",
                                "--locale=C",
                                "--data-checksums"),
                        Map.of(),
                        settings.limits().start());
            } finally {
                Files.deleteIfExists(passwordFile);
            }
        } catch (IOException e) {
            throw new PostgresException("the new data directory can't be made: " + e.getMessage(), e);
        }
    }

    private Instant now() {
        return clock.instant();
    }

    private static Optional<Path> installed() {
        try {
            return Programs.newestInstalled();
        } catch (IOException e) {
            return Optional.empty();
        }
    }
}
