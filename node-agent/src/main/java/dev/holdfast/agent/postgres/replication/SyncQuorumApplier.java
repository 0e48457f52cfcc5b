package dev.holdfast.agent.postgres.replication;

import dev.holdfast.agent.postgres.PostgresException;
import dev.holdfast.agent.postgres.config.ManagedSettings;
import dev.holdfast.agent.postgres.process.LocalServer;
import dev.holdfast.agent.postgres.process.PostgresClient;
import dev.holdfast.agent.postgres.process.ServerObservation;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.postgres.Lsn;
import dev.holdfast.model.postgres.SlotName;
import dev.holdfast.model.replication.SyncQuorum;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Changes {@code synchronous_standby_names} on a running primary, and tracks the LSN from which the quorum is known to
 * be in effect.
 *
 * <p>WAL senders release waiting commits. Each uses the settings that <em>it</em> has loaded, and reloads them at its
 * own time. PostgreSQL does not show which settings a sender has, but it shows {@code sync_priority}, which the sender
 * updates in the same step. A sender with priority 0 releases no commits, regardless of its settings. With {@code ANY},
 * all listed standbys have priority 1; with {@code FIRST}, the priority is the position in the list. A change therefore
 * goes through {@code FIRST k ("holdfast nobody", the new standbys)}, under which no sender has priority 1. When no
 * sender shows priority 1, none uses the old settings. {@code FIRST k} is at least as strict as {@code ANY k} of the
 * same standbys, so while the senders load the final {@code ANY}, both settings release only commits that the new
 * quorum allows. A change first waits until no sender uses the {@code FIRST} of an earlier change.
 *
 * <p>A sender that is not yet visible was signaled before a new session could see the reload, and reloads before it
 * processes its first reply.
 *
 * <p>The checkpointer sets the shared-memory flag that makes commits wait at all. A change from an empty setting
 * therefore goes through a quorum that no standby can satisfy, until a commit by the agent is observed to wait.
 */
public final class SyncQuorumApplier {

    private static final Logger log = LoggerFactory.getLogger(SyncQuorumApplier.class);

    /** By then, the commits that waited for the promotion have completed. */
    private static final Duration SLOT_CREATION_DELAY = Duration.ofSeconds(1);

    private final LocalServer local;
    private final Executor executor;
    private volatile Optional<EffectiveQuorum> effective = Optional.empty();

    public SyncQuorumApplier(LocalServer local, Executor executor) {
        this.local = local;
        this.executor = executor;
    }

    /**
     * A quorum that is known to be in effect.
     *
     * @param since every commit that was acknowledged under another quorum ends before this LSN
     * @param serverStartedAt the start time of the server to which this applies
     */
    public record EffectiveQuorum(SyncQuorum quorum, Lsn since, String serverStartedAt) {}

    /** Returns the effective quorum, or empty if the server has restarted or its setting was changed externally. */
    public Optional<EffectiveQuorum> effectiveQuorum(ServerObservation observed) {
        return effective.filter(known -> !observed.inRecovery()
                && known.serverStartedAt().equals(observed.startedAt())
                && observed.synchronousStandbyNames().equals(ManagedSettings.formatAny(known.quorum())));
    }

    /** Records that the server has used this quorum ever since it became a primary. */
    void recordInitialQuorum(SyncQuorum quorum, ServerObservation observed) {
        effective = Optional.of(new EffectiveQuorum(quorum, observed.flushed().orElseThrow(), observed.startedAt()));
    }

    void invalidate() {
        effective = Optional.empty();
    }

    /**
     * Applies the quorum, and returns when no WAL sender releases commits under older settings. After a crash, a
     * repeated call starts over.
     */
    void apply(SyncQuorum desired) throws PostgresException, InterruptedException {
        ServerObservation before = local.observe();
        String names = ManagedSettings.formatAny(desired);
        Optional<EffectiveQuorum> known = effectiveQuorum(before);
        recordDrift(before);
        if (known.filter(now -> ManagedSettings.formatAny(now.quorum()).equals(names))
                .isPresent()) {
            effective = known.map(now -> new EffectiveQuorum(desired, now.since(), now.serverStartedAt()));
            return;
        }
        invalidate();
        if (desired.guaranteesNothing()) {
            writeStandbyNames(names);
            awaitSenders(PriorityRule.NONE);
            effective = Optional.of(effectiveFromNow(desired));
            return;
        }
        if (before.synchronousStandbyNames().isEmpty()) {
            writeStandbyNames(ManagedSettings.UNSATISFIABLE_QUORUM);
            awaitCommitsBlocking();
            awaitSenders(PriorityRule.NONE);
        } else {
            if (!before.synchronousStandbyNames().startsWith("ANY ")) {
                writeStandbyNames(names);
            }
            awaitSenders(PriorityRule.ANY);
            writeStandbyNames(ManagedSettings.formatFirst(desired));
            awaitSenders(PriorityRule.FIRST);
        }
        // Recorded only with the final value. If that is never written, the intermediate one would look like drift.
        EffectiveQuorum verified = effectiveFromNow(desired);
        writeStandbyNames(names);
        effective = Optional.of(verified);
    }

    /** Detects a change from any source, such as postgresql.conf. An aborted stop writes the unsatisfiable quorum. */
    private void recordDrift(ServerObservation observed) {
        String actual = observed.synchronousStandbyNames();
        effective
                .filter(known -> known.serverStartedAt().equals(observed.startedAt()))
                .map(known -> ManagedSettings.formatAny(known.quorum()))
                .filter(expected -> !expected.equals(actual)
                        && !actual.equals(ManagedSettings.UNSATISFIABLE_QUORUM)
                        && !local.configuration().lastWrittenStandbyNames().equals(Optional.of(actual)))
                .map(expected -> "synchronous_standby_names was changed from '" + expected + "' to '" + actual + "'")
                .ifPresent(drift -> local.driftLog().record(drift, true));
    }

    private EffectiveQuorum effectiveFromNow(SyncQuorum desired) throws PostgresException {
        ServerObservation now = local.observe();
        return new EffectiveQuorum(desired, now.flushed().orElseThrow(), now.startedAt());
    }

    /**
     * The priorities that senders show after they have loaded a setting. Priority 0 is always safe, because such a
     * sender releases no commits.
     */
    private enum PriorityRule {
        /** A setting that no standby satisfies. */
        NONE("sync_priority <> 0"),
        ANY("sync_priority > 1"),
        FIRST("sync_priority = 1");

        /** An SQL condition that matches senders with other settings. */
        private final String violation;

        PriorityRule(String violation) {
            this.violation = violation;
        }
    }

    private void writeStandbyNames(String names) throws PostgresException, InterruptedException {
        local.configuration()
                .apply(
                        local.configuration().primarySettings(Optional.of(names)),
                        local.dataDirectory().areClientsBlocked());
    }

    /** Waits for all senders to load the settings. A sender that does not is terminated, and its standby reconnects. */
    private void awaitSenders(PriorityRule rule) throws PostgresException, InterruptedException {
        String outdatedSenders = " FROM pg_stat_replication WHERE " + rule.violation;
        if (awaitNoRows("SELECT pid" + outdatedSenders)) {
            return;
        }
        log.warn("Terminating WAL senders that have not loaded the new synchronous_standby_names");
        local.queryValue("SELECT count(pg_terminate_backend(pid))" + outdatedSenders);
        if (!awaitNoRows("SELECT pid" + outdatedSenders)) {
            throw new PostgresException("A WAL sender has not loaded the new synchronous_standby_names");
        }
    }

    private boolean awaitNoRows(String query) throws PostgresException, InterruptedException {
        return local.poller()
                .pollUntil(
                        local.timeouts().call(), () -> local.queryValue(query).isEmpty());
    }

    /** Commits repeatedly until one commit is observed to wait for standbys. From then on, all commits wait. */
    private void awaitCommitsBlocking() throws PostgresException, InterruptedException {
        boolean blocked = false;
        try (Connection canary = local.sqlClient().connect(local.timeouts().stream());
                Statement statement = canary.createStatement()) {
            statement.execute("SET synchronous_commit = on");
            String pid =
                    PostgresClient.queryValue(canary, "SELECT pg_backend_pid()").orElseThrow();
            String isWaiting = "SELECT 1 FROM pg_stat_activity WHERE pid = ?::int AND wait_event = 'SyncRep'";
            CanaryCommit commit = new CanaryCommit(statement);
            try {
                blocked = local.poller().pollUntil(local.timeouts().call(), () -> {
                    commit.startIfIdle(executor);
                    return local.queryValue(isWaiting, pid).isPresent();
                });
            } finally {
                // Terminate the session, because a canceled wait would look like an acknowledged commit.
                local.queryValue("SELECT pg_terminate_backend(?::int)", pid);
            }
        } catch (SQLException e) {
            // After the commit was observed to wait, an error from the terminated session is expected.
            if (!blocked) {
                throw new PostgresException("Cannot verify that commits wait for standbys: " + e.getMessage(), e);
            }
        }
        if (!blocked) {
            throw new PostgresException("Timed out waiting for synchronous replication to take effect");
        }
    }

    /** A test commit that completes until synchronous replication takes effect, and then blocks. */
    private static final class CanaryCommit {

        private final Statement statement;
        private CompletableFuture<Void> pending = CompletableFuture.completedFuture(null);

        CanaryCommit(Statement statement) {
            this.statement = statement;
        }

        void startIfIdle(Executor executor) throws PostgresException {
            if (pending.isCompletedExceptionally()) {
                throw new PostgresException("The agent's test commit failed: "
                        + pending.exceptionNow().getMessage());
            }
            if (pending.isDone()) {
                pending = CompletableFuture.runAsync(this::commit, executor);
            }
        }

        private void commit() {
            try {
                statement.execute("SELECT pg_logical_emit_message(true, 'holdfast', '')");
            } catch (SQLException e) {
                throw new IllegalStateException(e.getMessage(), e);
            }
        }
    }

    /**
     * Creates the standbys' slots in the background. Each slot is synced to disk, which would delay the first commits
     * after a promotion. Nothing waits for the slots: a standby creates its own when it connects, and
     * {@code wal_keep_size} retains WAL until then.
     */
    void createSlotsLater(SyncQuorum quorum) {
        executor.execute(() -> {
            try {
                local.poller().sleep(SLOT_CREATION_DELAY);
                // Only on a primary: slots on a standby would retain WAL needlessly.
                if (effectiveQuorum(local.observe()).isPresent()) {
                    createSlots(quorum);
                }
            } catch (PostgresException e) {
                log.info("Cannot create replication slots; the standbys will create their own: {}", e.getMessage());
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        });
    }

    /** Creates the standbys' replication slots, which retain the WAL that they need from now on. */
    void createSlots(SyncQuorum quorum) throws PostgresException {
        for (NodeId standby : quorum.standbys()) {
            local.createSlot(local.sqlClient(), SlotName.of(standby));
        }
    }
}
