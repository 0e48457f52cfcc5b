package dev.holdfast.benchmarks.recovery;

import static dev.holdfast.benchmarks.recovery.Polling.TIMEOUT;
import static dev.holdfast.benchmarks.recovery.Polling.eventually;

import dev.holdfast.benchmarks.recovery.RepositoryFiles.StoredBackup;
import dev.holdfast.benchmarks.recovery.RestoreChecker.Window;
import dev.holdfast.benchmarks.recovery.Violations.Kind;
import dev.holdfast.endtoend.CompactInstallation;
import dev.holdfast.endtoend.ControlApi;
import dev.holdfast.endtoend.DatabaseNode;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;

/** Runs the steps of a history on a cluster, and checks the repository and the windows after each. */
final class RecoveryHistory {

    static final int INITIAL_FULL_BACKUPS = 2;

    static final String CLUSTER = "/api/v1/clusters/" + RestoreChecker.SOURCE;
    private static final String SNAPSHOTS = "/api/v1/snapshots";

    /** Within the rows of the table's second page. */
    private static final long DAMAGE_OFFSET = 8192 + 6000;

    /** Clock jumps alternate between these sizes. The small one makes wrong times overlap with correct ones. */
    private static final List<Duration> CLOCK_JUMPS = List.of(Duration.ofDays(2), Duration.ofSeconds(10));

    private static final int BACKUP_ATTEMPTS = 3;

    private final CompactInstallation installation;
    private final NodeHosts hosts;
    private final NodeFaults faults;
    private final PlainRestore plainRestore;
    private final ControlApi control;
    private final RepositoryFiles repository;
    private final Random random;
    private final Ledger ledger = new Ledger();
    private final GoodBackups backups = new GoodBackups();
    private final NavigableMap<String, Snapshot> snapshots = new TreeMap<>();
    private final Violations violations = new Violations();
    private final Workload workload;
    private final RestoreChecker checker;
    private final boolean retentionByTime;
    private Retention retention = new Retention.ByCount(INITIAL_FULL_BACKUPS);
    private int snapshotCount;
    private int tablespaceCount;
    private int jumpsAhead;
    private int jumpsBehind;
    private int checkedTimeline;

    private record Snapshot(String label, Map<String, List<Integer>> tables) {}

    RecoveryHistory(
            CompactInstallation installation,
            NodeHosts hosts,
            PlainRestore plainRestore,
            int copyPort,
            RepositoryFiles repository,
            Random random,
            boolean retentionByTime) {
        this.installation = installation;
        this.control = installation.control();
        this.repository = repository;
        this.random = random;
        this.retentionByTime = retentionByTime;
        this.workload = new Workload(installation, ledger, random);
        this.checker = new RestoreChecker(installation, copyPort, ledger, workload, random, violations);
        this.hosts = hosts;
        this.plainRestore = plainRestore;
        this.faults = new NodeFaults(installation, hosts, repository, workload, random, violations);
    }

    /** Waits for the first backup, and creates the tables. */
    void start() throws Exception {
        eventually("the first backup is taken")
                .until(() -> !control.get(CLUSTER + "/backups").path("backups").isEmpty());
        settle();
        workload.createTables();
    }

    void run(HistoryStep step) throws Exception {
        switch (step) {
            case WRITE -> workload.write();
            case CHANGE_SCHEMA -> workload.changeSchema();
            case SWITCH_WAL -> switchWal();
            case BACK_UP -> backUp(pick(List.of("FULL", "DIFFERENTIAL", "INCREMENTAL")));
            case TAKE_SNAPSHOT -> takeSnapshot();
            case DELETE_SNAPSHOT -> deleteSnapshot();
            case CHANGE_RETENTION -> changeRetention();
            case CRASH_PRIMARY -> faults.crashPrimary();
            case SWITCH_OVER -> faults.switchOver();
            case RESTORE_IN_PLACE -> restoreInPlace();
            case STALL_ARCHIVER -> stallArchiver();
            case DAMAGE_PAGE -> backUpDamagedPage();
            case REMOVE_FILE -> removeFile();
            case HIDE_BACKUP_INFO -> backUpWithoutBackupInfo();
            case PREPARE -> workload.prepare();
            case FINISH_PREPARED -> workload.finishPrepared();
            case REWIND_AFTER_PREPARE -> faults.rewindAfterPrepare();
            case CLOCK_AHEAD -> jumpClock(CLOCK_JUMPS.get(jumpsAhead++ % CLOCK_JUMPS.size()));
            case CLOCK_BEHIND ->
                jumpClock(CLOCK_JUMPS.get(jumpsBehind++ % CLOCK_JUMPS.size()).negated());
            case FILL_WAL_VOLUME -> faults.fillWalVolume();
            case USE_TABLESPACE -> useTablespace();
            case STOP_STANDBY -> faults.switchOverWithoutStandby();
            case RESTORE_WITHOUT_HOLDFAST -> restoreWithoutHoldfast();
            case CHECK_WINDOWS -> checkWindows();
            case CHECK_SNAPSHOT_AND_LATEST -> checkSnapshotAndLatest();
        }
        settle();
    }

    /** Waits until the cluster is healthy and no backup runs, and then runs the checks that need no restore. */
    private List<Window> settle() throws IOException, SQLException, InterruptedException {
        installation.database().awaitHealthy(TIMEOUT);
        int timeline = eventually("the primary accepts connections").until(workload::timeline, _ -> true);
        ledger.observe(timeline);
        if (timeline != checkedTimeline) {
            checker.checkPrimary();
            checkedTimeline = timeline;
        }
        JsonNode status = eventually("no backup is running")
                .until(() -> control.get(CLUSTER + "/backups"), current -> !current.hasNonNull("running"));
        List<StoredBackup> stored = repository.backups();
        Set<String> segments = repository.segmentNames();
        backups.addNew(stored, true);
        for (String label : backups.removeLost(stored, segments, retention, Instant.now())) {
            violations.report(Kind.GOOD_BACKUPS_LOST, "the good backup " + label + " or its WAL was deleted");
        }
        List<Window> windows = Window.of(status);
        checker.checkWal(windows, segments.stream().map(RepositoryFiles::number).collect(Collectors.toSet()));
        return windows;
    }

    private void checkWindows() throws IOException, SQLException, InterruptedException {
        for (Window window : settle()) {
            checker.checkSample(window);
        }
    }

    private void checkOneWindow() throws IOException, SQLException, InterruptedException {
        List<Window> windows = settle();
        if (!windows.isEmpty()) {
            checker.checkSample(pick(windows));
        }
    }

    /** Commits and archives two more transactions, and restores the time of the first if a window contains it. */
    private void checkPresent() throws IOException, SQLException, InterruptedException {
        workload.write();
        int timeline = workload.timeline();
        Instant time = ledger.commits(timeline).getLast().latest();
        workload.write();
        workload.archiveWal();
        for (Window window : settle()) {
            if (window.timeline() == timeline && window.contains(time)) {
                checker.checkTime(window, time);
            }
        }
    }

    private void checkSnapshotAndLatest() throws IOException, InterruptedException {
        List<Map.Entry<String, Snapshot>> intact = snapshots.entrySet().stream()
                .filter(snapshot -> backups.contains(snapshot.getValue().label()))
                .toList();
        if (!intact.isEmpty()) {
            Map.Entry<String, Snapshot> snapshot = pick(intact);
            checker.checkSnapshot(snapshot.getKey(), snapshot.getValue().tables());
        }
        checker.checkLatest();
    }

    private void restoreInPlace() throws IOException, SQLException, InterruptedException {
        // An earlier target would remove the tables that other steps need.
        List<Window> windows = settle().stream()
                .map(window -> window.notBefore(
                        ledger.commits(window.timeline()).getFirst().latest()))
                .filter(window -> window.contains(window.from()))
                .toList();
        if (!windows.isEmpty()) {
            checker.restoreInPlace(pick(windows));
            checkOneWindow();
        }
    }

    private void switchWal() throws IOException, SQLException {
        workload.query("SELECT pg_switch_wal()");
    }

    private boolean backUp(String type) {
        return succeeds(() -> control.post(CLUSTER + "/backups", "{\"type\": \"" + type + "\"}"));
    }

    private void takeSnapshot() throws IOException, InterruptedException {
        String name = "snapshot-" + ++snapshotCount;
        if (succeeds(() -> control.post(SNAPSHOTS, "{\"cluster\": \"db\", \"name\": \"" + name + "\"}"))) {
            String label = repository.backups().stream()
                    .filter(backup -> backup.prior().isEmpty())
                    .toList()
                    .getLast()
                    .label();
            snapshots.put(name, new Snapshot(label, ledger.tables()));
            backups.markSnapshot(label, true);
        }
    }

    private void deleteSnapshot() {
        Optional.ofNullable(snapshots.pollFirstEntry()).ifPresent(oldest -> {
            backups.markSnapshot(oldest.getValue().label(), false);
            succeeds(() -> control.delete(SNAPSHOTS + "/db/" + oldest.getKey()));
        });
    }

    /** Alternates between the two kinds of policy, unless the build has only one. */
    private void changeRetention() throws IOException, InterruptedException {
        int size = 1 + random.nextInt(3);
        retention = retentionByTime && retention instanceof Retention.ByCount
                ? new Retention.ByTime(Duration.ofMinutes(size))
                : new Retention.ByCount(size);
        control.patch(
                CLUSTER + "?confirm=" + RestoreChecker.SOURCE,
                "{\"type\": \"POSTGRESQL\", \"backup\": {\"retention\": " + retention.patch() + "}}");
    }

    /** Writes and takes a backup while the clock of the primary's host is wrong, and then corrects the clock. */
    private void jumpClock(Duration skew) throws IOException, SQLException, InterruptedException {
        String primary = installation.database().primaryNode();
        workload.write();
        hosts.setClock(primary, skew);
        workload.setSkew(skew);
        try {
            workload.write();
            backUp("FULL");
        } finally {
            hosts.setClock(primary, Duration.ZERO);
            workload.setSkew(Duration.ZERO);
        }
        checkPresent();
        requireFullBackup();
    }

    /** Takes a full backup, if necessary after deleting those that are dated in the future, as the runbook says. */
    private void requireFullBackup() throws IOException, InterruptedException {
        for (int attempt = 1; attempt <= BACKUP_ATTEMPTS; attempt++) {
            if (backUp("FULL")) {
                return;
            }
            for (StoredBackup backup : repository.backups()) {
                if (backup.completedAt().isAfter(Instant.now())
                        && succeeds(() -> control.delete(CLUSTER + "/backups/" + backup.label() + "?cascade=true"))) {
                    backups.harm(backup::equals);
                }
            }
            // A small jump blocks backups only until its time has passed.
            Thread.sleep(CLOCK_JUMPS.getLast().dividedBy(2));
        }
        violations.report(
                Kind.BLOCKED_BACKUPS, "no full backup succeeds at " + Instant.now() + ", with a correct clock");
    }

    /** Holdfast cannot replay the creation of a tablespace, so no window may depend on that. */
    private void useTablespace() throws IOException, SQLException, InterruptedException {
        workload.createTablespace(hosts.tablespaceLocation());
        if (++tablespaceCount % 2 == 0) {
            backUp(pick(List.of("FULL", "INCREMENTAL")));
        }
        if (random.nextBoolean()) {
            checkPresent();
        }
        workload.dropTablespace();
        checkPresent();
        if (random.nextBoolean()) {
            backUp(pick(List.of("FULL", "INCREMENTAL")));
            checkPresent();
        }
    }

    /** Restores the oldest good backup from which the archive leads to the primary's latest commit. */
    private void restoreWithoutHoldfast() throws IOException, SQLException, InterruptedException {
        workload.write();
        long lastSegment = workload.segment();
        workload.archiveWal();
        settle();
        Optional<Lineage> lineage = Lineage.read(repository, workload.timeline());
        Set<String> segments = repository.segmentNames();
        Optional<StoredBackup> oldest = backups.list().stream()
                .filter(backup -> lineage.isPresent() && lineage.get().leadsTo(lastSegment, backup, segments))
                .findFirst();
        if (oldest.isEmpty()) {
            System.out.println("no good backup is followed by continuous WAL");
            return;
        }
        String description = "restore of " + oldest.get().label() + " without Holdfast";
        System.out.println(description);
        try (PlainRestore.Server server = plainRestore.start(oldest.get().label(), workload.timeline())) {
            Optional<String> failure = server.awaitEndOfRecovery();
            if (failure.isPresent()) {
                violations.report(Kind.WRONG_RESTORES, description + " " + failure.get());
            } else {
                checker.compare(description, server.port(), List.of(ledger.tables()));
            }
        }
    }

    /** The last commits stay in an unfinished segment, while an earlier segment is uploaded after them. */
    private void stallArchiver() throws IOException, SQLException, InterruptedException {
        DatabaseNode primary = installation.node(installation.database().primaryNode());
        primary.signalChildren("archiver", "STOP");
        try {
            workload.write();
            switchWal();
            workload.write();
            settle();
            // The repository lists times in whole seconds.
            TimeUnit.SECONDS.sleep(1);
        } finally {
            primary.signalChildren("archiver", "CONT");
        }
        workload.awaitArchiver();
    }

    /** Takes a full and a differential backup, as the default schedule does, and then repairs the page. */
    private void backUpDamagedPage() throws IOException, SQLException, InterruptedException {
        workload.query("CHECKPOINT");
        Path file = installation
                .node(installation.database().primaryNode())
                .data()
                .resolve(workload.query("SELECT pg_relation_filepath('public." + Workload.COLD_TABLE + "')")
                        .getFirst());
        invertFourBytes(file);
        try {
            // pgBackRest compares modification times in whole seconds.
            TimeUnit.SECONDS.sleep(1);
            for (String type : List.of("FULL", "DIFFERENTIAL")) {
                backUp(type);
                backups.addNew(repository.backups(), false);
                workload.write();
            }
            switchWal();
            eventually("no backup is running")
                    .until(() -> !control.get(CLUSTER + "/backups").hasNonNull("running"));
            backups.addNew(repository.backups(), false);
        } finally {
            invertFourBytes(file);
        }
        checkOneWindow();
    }

    private static void invertFourBytes(Path file) throws IOException {
        try (RandomAccessFile table = new RandomAccessFile(file.toFile(), "rw")) {
            table.seek(DAMAGE_OFFSET);
            int original = table.readInt();
            table.seek(DAMAGE_OFFSET);
            table.writeInt(~original);
        }
    }

    /** Deletes a WAL segment, a history file, the manifest of a backup or one of its data files for good. */
    private void removeFile() throws IOException, SQLException, InterruptedException {
        List<StoredBackup> stored = repository.backups();
        int choice = stored.isEmpty() ? 0 : random.nextInt(5);
        if (choice <= 1) {
            String segment = RepositoryFiles.segmentName(remove(pick(repository.segments())));
            backups.harm(backup -> backup.wal().contains(segment));
        } else if (choice == 2 && !repository.historyFiles().isEmpty()) {
            String timeline = remove(pick(repository.historyFiles()))
                    .getFileName()
                    .toString()
                    .substring(0, 8);
            backups.harm(backup -> backup.wal().getFirst().startsWith(timeline));
        } else {
            String label = pick(stored).label();
            Path directory = repository.backupDirectory().resolve(label);
            if (choice == 3) {
                remove(directory.resolve(RepositoryFiles.MANIFEST));
                remove(directory.resolve(RepositoryFiles.MANIFEST + ".copy"));
            } else {
                remove(pick(repository.dataFiles(label)));
            }
            backups.harm(backup -> backup.label().equals(label));
        }
        checkWindows();
    }

    private Path remove(Path file) throws IOException {
        System.out.println("removing " + repository.root().relativize(file));
        Files.delete(file);
        return file;
    }

    private void backUpWithoutBackupInfo() throws IOException {
        List<String> names = List.of("backup.info", "backup.info.copy");
        Path aside = repository.root().resolve("..");
        for (String name : names) {
            Files.move(repository.backupDirectory().resolve(name), aside.resolve(name));
        }
        backUp("FULL");
        for (String name : names) {
            Files.move(
                    aside.resolve(name),
                    repository.backupDirectory().resolve(name),
                    StandardCopyOption.REPLACE_EXISTING);
        }
    }

    /** Runs an operation on the repository. Holdfast may reject it or let it fail, which harms nothing. */
    private boolean succeeds(Callable<JsonNode> request) {
        Optional<JsonNode> operation = eventually("no other operation uses the repository")
                .until(() -> startUnlessRejected(request), _ -> true);
        return operation
                .map(started -> control.awaitEnd(started, TIMEOUT).path("state").asString())
                .equals(Optional.of("SUCCEEDED"));
    }

    private static Optional<JsonNode> startUnlessRejected(Callable<JsonNode> request) throws Exception {
        try {
            return Optional.of(request.call());
        } catch (IOException e) {
            if (String.valueOf(e.getMessage()).contains("operation-in-progress")) {
                throw e;
            }
            System.out.println("rejected: " + e.getMessage());
            return Optional.empty();
        }
    }

    private <T> T pick(List<T> values) {
        return values.get(random.nextInt(values.size()));
    }

    RestoreChecker checker() {
        return checker;
    }

    Violations violations() {
        return violations;
    }
}
