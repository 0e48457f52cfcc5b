package dev.holdfast.benchmarks.recovery;

import static dev.holdfast.benchmarks.recovery.Polling.TIMEOUT;
import static dev.holdfast.benchmarks.recovery.Polling.eventually;

import dev.holdfast.benchmarks.recovery.Violations.Kind;
import dev.holdfast.endtoend.CompactInstallation;
import dev.holdfast.endtoend.DatabaseControl;
import dev.holdfast.endtoend.DatabaseNode;
import dev.holdfast.quickstart.database.DatabaseNodes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;

/** The steps of a history that replace the primary. Each ends with a healthy cluster. */
final class NodeFaults {

    /** More than {@code wal_keep_size} and {@code max_wal_size} retain. */
    private static final int BACKLOG_SEGMENTS = 6;

    /** The volume is full when it has room for small files, but not for a segment. */
    private static final long SMALL_FILES_BYTES = 8L << 20;

    private static final Duration FULL_VOLUME_TIME = Duration.ofSeconds(5);

    /** For a standby to catch up, or for waiting WAL to be archived. */
    private static final Duration REPAIR_TIMEOUT = Duration.ofMinutes(1);

    private final CompactInstallation installation;
    private final DatabaseControl database;
    private final NodeHosts hosts;
    private final RepositoryFiles repository;
    private final Workload workload;
    private final Random random;
    private final Violations violations;
    private int absenceCount;

    NodeFaults(
            CompactInstallation installation,
            NodeHosts hosts,
            RepositoryFiles repository,
            Workload workload,
            Random random,
            Violations violations) {
        this.installation = installation;
        this.database = installation.database();
        this.hosts = hosts;
        this.repository = repository;
        this.workload = workload;
        this.random = random;
        this.violations = violations;
    }

    void crashPrimary() throws IOException, InterruptedException {
        String former = database.primaryNode();
        installation.node(former).killPostmaster();
        database.awaitPrimaryReplaced(former, TIMEOUT);
        awaitRejoin();
    }

    void switchOver() throws IOException, InterruptedException {
        switchOverTo(standbys().getFirst());
        database.awaitHealthy(TIMEOUT);
    }

    /** Has a primary rewound across a transaction that was prepared after its last checkpoint, and promotes it again. */
    void rewindAfterPrepare() throws IOException, SQLException, InterruptedException {
        String former = database.primaryNode();
        DatabaseNode node = installation.node(former);
        workload.query("CHECKPOINT");
        workload.write();
        workload.prepare();
        try (Connection connection = installation.connect(former)) {
            node.freezeWalSenders();
            // Not a commit, so nobody is told of this WAL, which no standby receives.
            String message = "SELECT pg_logical_emit_message(false, 'history', repeat('x', 10000))";
            String end = Workload.query(connection, message).getFirst();
            // Only full pages are flushed without a commit.
            Workload.query(connection, message);
            String flushed = "SELECT 1 WHERE pg_current_wal_flush_lsn() >= '" + end + "'";
            eventually("the WAL is flushed")
                    .until(() -> !Workload.query(connection, flushed).isEmpty());
        } finally {
            node.killServer();
        }
        database.awaitPrimaryReplaced(former, TIMEOUT);
        awaitRejoin();
        switchOverTo(former);
        database.awaitHealthy(TIMEOUT);
    }

    /**
     * Blocks archiving until the primary's {@code pg_wal} volume is full. After the failover, repairs first the
     * repository and then the volume. Only the former primary has the oldest waiting segments then.
     */
    void fillWalVolume() throws Exception {
        String former = promoteNodeWithVolume();
        workload.archiveWal();
        List<Long> waiting = new ArrayList<>();
        repository.setArchiveWritable(false);
        try {
            while (startSegment(former)) {
                workload.write();
                waiting.add(workload.segment());
                if (waiting.size() == BACKLOG_SEGMENTS) {
                    hosts.volume(former).shrink(SMALL_FILES_BYTES);
                }
            }
            database.awaitPrimaryReplaced(former, TIMEOUT);
            checkpoint();
            repository.setArchiveWritable(true);
            Thread.sleep(FULL_VOLUME_TIME);
            checkpoint();
        } finally {
            repository.setArchiveWritable(true);
            hosts.volume(former).free();
        }
        awaitCatchUp(former);
        query(former, "CHECKPOINT");
        awaitRejoin();
        workload.archiveWal();
        boolean isComplete = Polling.holdsWithin(REPAIR_TIMEOUT, () -> {
            Set<Long> archived = repository.segmentNames().stream()
                    .map(RepositoryFiles::number)
                    .collect(Collectors.toSet());
            waiting.removeIf(archived::contains);
            return waiting.isEmpty();
        });
        if (!isComplete) {
            violations.report(
                    Kind.ARCHIVE_GAPS,
                    "the segments %s of %s were not archived"
                            .formatted(waiting.stream().map("%X"::formatted).toList(), former));
        }
    }

    /** Returns the primary, after making sure that its {@code pg_wal} is on its volume. */
    private String promoteNodeWithVolume() throws Exception {
        if (!Files.isSymbolicLink(walDirectory(database.primaryNode()))) {
            Optional<String> prepared = standbys().stream()
                    .filter(node -> Files.isSymbolicLink(walDirectory(node)))
                    .findFirst();
            String standby = prepared.orElse(standbys().getFirst());
            if (prepared.isEmpty()) {
                installation.stop(List.of(standby));
                hosts.moveToVolume(standby, walDirectory(standby));
                installation.restart(List.of(standby));
                awaitCatchUp(standby);
            }
            switchOverTo(standby);
            database.awaitHealthy(TIMEOUT);
        }
        return database.primaryNode();
    }

    /**
     * Returns false if the primary has no room for another segment. The commit that finds this out changes no table,
     * so that the ledger is never in doubt.
     */
    private boolean startSegment(String primary) throws IOException {
        try (Connection connection = installation.connect(primary)) {
            Workload.query(connection, "SELECT pg_switch_wal()");
            // A primary that fails with WAL that no standby has would be rewound, which other steps cover.
            Workload.query(connection, """
                    DO $$ BEGIN FOR attempt IN 1..250 LOOP
                        EXIT WHEN (SELECT min(flush_lsn) FROM pg_stat_replication) >= pg_current_wal_flush_lsn();
                        PERFORM pg_sleep(0.02), pg_stat_clear_snapshot();
                    END LOOP; END $$""");
            Workload.query(connection, "SELECT pg_logical_emit_message(true, 'history', '')");
            return true;
        } catch (SQLException e) {
            System.out.println(primary + " has failed: " + e.getMessage());
            return false;
        }
    }

    /**
     * Stops a standby, switches over, and writes more WAL than is retained without a slot. Every second time, slots
     * retain too little as well, so that the standby needs the archive.
     *
     * @throws IllegalStateException if the standby does not catch up, because the history cannot continue then
     */
    void switchOverWithoutStandby() throws Exception {
        List<String> standbys = standbys();
        String absent = standbys.get(random.nextInt(standbys.size()));
        installation.stop(List.of(absent));
        switchOverTo(standbys.get(1 - standbys.indexOf(absent)));
        eventually("the new primary accepts writes")
                .until(() -> workload.query("SELECT pg_logical_emit_message(true, 'history', '')"), _ -> true);
        for (int segment = 0; segment < BACKLOG_SEGMENTS; segment++) {
            workload.write();
            workload.query("SELECT pg_switch_wal()");
        }
        workload.write();
        workload.awaitArchiver();
        if (++absenceCount % 2 == 0) {
            System.out.println("exceeding max_slot_wal_keep_size");
            setSlotLimit("SET max_slot_wal_keep_size = '32MB'");
            checkpoint();
            setSlotLimit("RESET max_slot_wal_keep_size");
        } else {
            checkpoint();
        }
        installation.restart(List.of(absent));
        awaitCatchUp(absent);
        database.awaitHealthy(TIMEOUT);
    }

    private void setSlotLimit(String clause) throws IOException, SQLException {
        workload.query("ALTER SYSTEM " + clause);
        workload.query("SELECT pg_reload_conf(), pg_sleep(0.2)");
    }

    /** Lets the primary remove the WAL that it is not told to retain. */
    private void checkpoint() throws IOException, SQLException {
        eventually("the primary accepts connections").until(workload::timeline, _ -> true);
        workload.query("CHECKPOINT");
    }

    private void awaitCatchUp(String standby) throws IOException, SQLException {
        String end = workload.query("SELECT pg_current_wal_flush_lsn()").getFirst();
        String replayed = "SELECT 1 WHERE pg_last_wal_replay_lsn() >= '" + end + "'";
        if (!Polling.holdsWithin(REPAIR_TIMEOUT, () -> !query(standby, replayed).isEmpty())) {
            violations.report(Kind.STUCK_STANDBYS, standby + " has not replayed up to " + end);
            throw new IllegalStateException("the cluster lacks a standby");
        }
    }

    /** Repeats the request, which is rejected until Holdfast has seen that the standby is eligible. */
    private void switchOverTo(String standby) throws IOException, InterruptedException {
        String former = database.primaryNode();
        eventually("a switchover to " + standby + " is accepted")
                .until(
                        () -> installation
                                .control()
                                .post(RecoveryHistory.CLUSTER + "/switchover", "{\"target\": \"" + standby + "\"}"),
                        _ -> true);
        database.awaitPrimaryReplaced(former, TIMEOUT);
    }

    private void awaitRejoin() throws IOException, InterruptedException {
        database.awaitHealthy(TIMEOUT);
        database.acknowledgeFailovers();
    }

    private List<String> standbys() throws IOException, InterruptedException {
        String primary = database.primaryNode();
        return DatabaseNodes.names().stream()
                .filter(node -> !node.equals(primary))
                .toList();
    }

    private Path walDirectory(String node) {
        return installation.node(node).data().resolve("pg_wal");
    }

    private List<String> query(String node, String sql) throws IOException, SQLException {
        try (Connection connection = installation.connect(node)) {
            return Workload.query(connection, sql);
        }
    }
}
