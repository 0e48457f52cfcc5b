package dev.holdfast.benchmarks.recovery;

import static dev.holdfast.benchmarks.recovery.Polling.TIMEOUT;

import dev.holdfast.benchmarks.recovery.Violations.Kind;
import dev.holdfast.endtoend.CompactInstallation;
import java.io.IOException;
import java.sql.SQLException;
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
import java.util.function.Predicate;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Restores what Holdfast advertises, and compares the result with the ledger. */
final class RestoreChecker {

    static final String SOURCE = "db";

    /** The cluster of one node into which samples are restored, so that they do not change the history. */
    static final String COPY = "copy";

    private static final Pattern OFFERED_LSN =
            Pattern.compile("(?:target\\.lsn to|\\),?(?: or)?) (\\p{XDigit}{1,8}/\\p{XDigit}{1,8})");

    private static final int READ_ATTEMPTS = 60;

    private final CompactInstallation installation;
    private final int copyPort;
    private final Ledger ledger;
    private final Workload workload;
    private final Random random;
    private final Violations violations;
    private int correctRestores;
    private int ambiguousTargets;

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

        Window notBefore(Instant time) {
            return time.isAfter(from) ? new Window(timeline, time, until) : this;
        }

        boolean contains(Instant time) {
            return !time.isBefore(from) && !time.isAfter(until);
        }
    }

    RestoreChecker(
            CompactInstallation installation,
            int copyPort,
            Ledger ledger,
            Workload workload,
            Random random,
            Violations violations) {
        this.violations = violations;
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
                    .filter(commit -> window.contains(commit.latest().minus(commit.skew())))
                    .filter(commit -> !archivedSegments.contains(commit.segment()))
                    .findFirst()
                    .ifPresent(commit -> violations.report(
                            Kind.FALSE_WINDOWS,
                            "timeline %d is advertised at %s, but segment %X is not archived"
                                    .formatted(window.timeline(), commit.latest(), commit.segment())));
        }
    }

    /** Restores a sampled time of the window into the copy. */
    void checkSample(Window window) throws IOException, InterruptedException {
        restore(COPY, window, sample(window));
    }

    /** Restores this time of the window into the copy. */
    void checkTime(Window window, Instant time) throws IOException, InterruptedException {
        restore(COPY, window, time);
    }

    /** Checks that the primary has every acknowledged commit and prepared transaction, and nothing else. */
    void checkPrimary() throws IOException, SQLException, InterruptedException {
        Map<String, List<Integer>> tables = read(installation.readWritePort());
        if (!tables.equals(ledger.tables())) {
            violations.report(Kind.WRONG_PRIMARIES, "the primary has " + describeDifference(tables, ledger.tables()));
        }
    }

    /**
     * Restores a sampled time of the window in place, and continues the ledger from there.
     *
     * @throws IllegalStateException if the data is wrong, because the history cannot continue then
     */
    void restoreInPlace(Window window) throws IOException, InterruptedException {
        Instant time = sample(window);
        int wrongBefore = violations.count(Kind.WRONG_RESTORES);
        restore(SOURCE, window, time).ifPresent(tables -> ledger.restore(window.timeline(), time, tables));
        if (violations.count(Kind.WRONG_RESTORES) > wrongBefore) {
            throw new IllegalStateException("the cluster was replaced with wrong data");
        }
    }

    /** Restores a snapshot whose files are intact into the copy. */
    void checkSnapshot(String name, Map<String, List<Integer>> expected) throws IOException, InterruptedException {
        restore(COPY, Map.of("snapshot", name), List.of(expected), _ -> false);
    }

    /** Restores to the end of the archive. Holdfast may refuse before the cutover, but must not omit a commit. */
    void checkLatest() throws IOException, InterruptedException {
        restore(
                COPY,
                Map.of(),
                List.of(ledger.tables()),
                failure -> failure.matches("(?s).*(target-not-recoverable|data is unchanged).*"));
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
        List<String> offered = new ArrayList<>();
        Optional<Map<String, List<Integer>>> tables =
                restore(cluster, target, ledger.expectedAt(window.timeline(), time), failure -> {
                    OFFERED_LSN.matcher(failure).results().forEach(lsn -> offered.add(lsn.group(1)));
                    return !offered.isEmpty() && ledger.isAmbiguous(window.timeline(), time);
                });
        if (!offered.isEmpty()) {
            ambiguousTargets++;
            Map<String, Object> choice = Map.of("lsn", offered.getLast(), "timeline", window.timeline());
            restore(COPY, choice, ledger.expectedFrom(window.timeline(), time), _ -> false);
        }
        return tables;
    }

    /**
     * Returns the restored tables if they are correct.
     *
     * @param isValidRefusal decides from its message whether a failure is permitted
     */
    private Optional<Map<String, List<Integer>>> restore(
            String cluster,
            Map<String, Object> target,
            List<Map<String, List<Integer>>> expected,
            Predicate<String> isValidRefusal)
            throws IOException, InterruptedException {
        String description = "restore of " + target + " into " + cluster;
        Optional<String> failure = run(cluster, target);
        if (failure.isPresent()) {
            if (isValidRefusal.test(failure.get())) {
                System.out.println(description + " was refused: " + failure.get());
            } else {
                violations.report(Kind.FALSE_WINDOWS, description + " failed: " + failure.get());
            }
            return Optional.empty();
        }
        return compare(description, cluster.equals(COPY) ? copyPort : installation.readWritePort(), expected);
    }

    /** Returns the tables of a restored server if they are among the expected ones. */
    Optional<Map<String, List<Integer>>> compare(
            String description, int port, List<Map<String, List<Integer>>> expected)
            throws IOException, InterruptedException {
        try {
            Map<String, List<Integer>> tables = read(port);
            if (expected.contains(tables)) {
                correctRestores++;
                return Optional.of(tables);
            }
            violations.report(
                    Kind.WRONG_RESTORES, description + " gave " + describeDifference(tables, expected.getLast()));
        } catch (SQLException e) {
            violations.report(Kind.WRONG_RESTORES, description + " succeeded, but is unreadable: " + e.getMessage());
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

    int correctRestores() {
        return correctRestores;
    }

    /** Returns how many restores were refused with LSNs, because a wrong clock had made their time ambiguous. */
    int ambiguousTargets() {
        return ambiguousTargets;
    }
}
