package dev.holdfast.benchmarks.recovery;

import dev.holdfast.endtoend.CompactInstallation;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Restores what Holdfast advertises, and compares the result with the ledger. */
final class RestoreChecker {

    static final String SOURCE = "db";

    /** The cluster of one node into which samples are restored, so that they do not change the history. */
    static final String COPY = "copy";

    static final Duration TIMEOUT = Duration.ofMinutes(5);

    private static final int READ_ATTEMPTS = 60;

    private final CompactInstallation installation;
    private final int copyPort;
    private final Ledger ledger;
    private final Workload workload;
    private final Random random;
    private final Set<String> wrongRestores = new TreeSet<>();
    private final Set<String> falseWindows = new TreeSet<>();
    private int correctRestores;

    /** An advertised recovery window. */
    record Window(int timeline, Instant from, Instant until) {

        static List<Window> of(JsonNode status) {
            return status.path("windows")
                    .valueStream()
                    .map(window -> new Window(
                            window.required("timeline").asInt(),
                            Instant.parse(window.required("from").asString()),
                            Instant.parse(window.required("until").asString())))
                    .toList();
        }

        boolean contains(Instant time) {
            return !time.isBefore(from) && !time.isAfter(until);
        }
    }

    RestoreChecker(CompactInstallation installation, int copyPort, Ledger ledger, Workload workload, Random random) {
        this.installation = installation;
        this.copyPort = copyPort;
        this.ledger = ledger;
        this.workload = workload;
        this.random = random;
    }

    /** Checks without a restore that no window contains a commit whose WAL segment is not archived. */
    void checkWal(List<Window> windows, Set<Long> archivedSegments) {
        for (Window window : windows) {
            ledger.commits(window.timeline()).stream()
                    .filter(commit -> window.contains(commit.earliest()) && window.contains(commit.latest()))
                    .filter(commit -> !archivedSegments.contains(commit.segment()))
                    .findFirst()
                    .ifPresent(commit -> report(
                            falseWindows,
                            "timeline %d is advertised at %s, but segment %X is not archived"
                                    .formatted(window.timeline(), commit.latest(), commit.segment())));
        }
    }

    /** Restores a sampled time of the window into the copy. */
    void checkSample(Window window) throws IOException, InterruptedException {
        restore(COPY, window, sample(window));
    }

    /**
     * Restores a sampled time of the window in place, and continues the ledger from there.
     *
     * @throws IllegalStateException if the data is wrong, because the history cannot continue then
     */
    void restoreInPlace(Window window) throws IOException, InterruptedException {
        Instant time = sample(window);
        int wrongBefore = wrongRestores.size();
        restore(SOURCE, window, time).ifPresent(tables -> ledger.restore(window.timeline(), time, tables));
        if (wrongRestores.size() > wrongBefore) {
            throw new IllegalStateException("the cluster was replaced with wrong data");
        }
    }

    /** Restores a snapshot whose files are intact into the copy. */
    void checkSnapshot(String name, Map<String, List<Integer>> expected) throws IOException, InterruptedException {
        restore(COPY, Map.of("snapshot", name), List.of(expected), true);
    }

    /** Restores to the end of the archive. Holdfast may refuse, but must not omit a commit. */
    void checkLatest() throws IOException, InterruptedException {
        restore(COPY, Map.of(), List.of(ledger.tables()), false);
    }

    /** Picks an end of the window, the time of a commit, or the microsecond before a commit. */
    private Instant sample(Window window) {
        List<Instant> nearCommits = new ArrayList<>();
        for (Ledger.Commit commit : ledger.commits(window.timeline())) {
            nearCommits.add(commit.latest());
            nearCommits.add(commit.earliest().minus(1, ChronoUnit.MICROS));
        }
        nearCommits.removeIf(time -> !window.contains(time));
        if (nearCommits.isEmpty() || random.nextInt(5) < 2) {
            return random.nextInt(3) == 0 ? window.from() : window.until();
        }
        return nearCommits.get(random.nextInt(nearCommits.size()));
    }

    private Optional<Map<String, List<Integer>>> restore(String cluster, Window window, Instant time)
            throws IOException, InterruptedException {
        Map<String, Object> target = Map.of("time", time.toString(), "timeline", window.timeline());
        return restore(cluster, target, ledger.expectedAt(window.timeline(), time), true);
    }

    /** Returns the restored tables if they are correct. */
    private Optional<Map<String, List<Integer>>> restore(
            String cluster, Map<String, Object> target, List<Map<String, List<Integer>>> expected, boolean advertised)
            throws IOException, InterruptedException {
        String description = "restore of " + target + " into " + cluster;
        Optional<String> failure = run(cluster, target);
        if (failure.isPresent()) {
            if (advertised) {
                report(falseWindows, description + " failed: " + failure.get());
            } else {
                System.out.println(description + " was refused: " + failure.get());
            }
            return Optional.empty();
        }
        try {
            Map<String, List<Integer>> tables = read(cluster.equals(COPY) ? copyPort : installation.readWritePort());
            if (expected.contains(tables)) {
                correctRestores++;
                return Optional.of(tables);
            }
            report(wrongRestores, description + " gave " + describeDifference(tables, expected.getLast()));
        } catch (SQLException e) {
            report(wrongRestores, description + " succeeded, but is unreadable: " + e.getMessage());
        }
        return Optional.empty();
    }

    /** Returns why the restore did not succeed. */
    private Optional<String> run(String cluster, Map<String, Object> target) throws IOException, InterruptedException {
        Map<String, Object> request =
                Map.of("cluster", cluster, "source", SOURCE, "confirm", cluster, "target", target);
        JsonNode started;
        try {
            started = installation
                    .control()
                    .post("/api/v1/restores", JsonMapper.shared().writeValueAsString(request));
        } catch (IOException e) {
            if (!String.valueOf(e.getMessage()).contains("target-not-recoverable")) {
                throw e;
            }
            return Optional.of(String.valueOf(e.getMessage()));
        }
        JsonNode ended = installation.control().awaitEnd(started.path("operation"), TIMEOUT);
        return ended.path("state").asString().equals("SUCCEEDED")
                ? Optional.empty()
                : Optional.of(ended.path("outcome").asString(""));
    }

    /** Repeats only failures to connect, because the gateway learns of a new primary with a delay. */
    private Map<String, List<Integer>> read(int port) throws IOException, SQLException, InterruptedException {
        for (int attempt = 1; ; attempt++) {
            try {
                return workload.readTables(port);
            } catch (SQLException e) {
                if (attempt == READ_ATTEMPTS || !String.valueOf(e.getSQLState()).matches("08...|57P0.")) {
                    throw e;
                }
                TimeUnit.MILLISECONDS.sleep(500);
            }
        }
    }

    private static String describeDifference(Map<String, List<Integer>> actual, Map<String, List<Integer>> expected) {
        Set<String> tables = new TreeSet<>(actual.keySet());
        tables.addAll(expected.keySet());
        return tables.stream()
                .filter(table ->
                        !Optional.ofNullable(actual.get(table)).equals(Optional.ofNullable(expected.get(table))))
                .map(table -> "%s %.200s instead of %.200s".formatted(table, actual.get(table), expected.get(table)))
                .toList()
                .toString();
    }

    private static void report(Set<String> violations, String violation) {
        if (violations.add(violation)) {
            System.out.println("violation: " + violation);
        }
    }

    int correctRestores() {
        return correctRestores;
    }

    int wrongRestores() {
        return wrongRestores.size();
    }

    int falseWindows() {
        return falseWindows.size();
    }
}
