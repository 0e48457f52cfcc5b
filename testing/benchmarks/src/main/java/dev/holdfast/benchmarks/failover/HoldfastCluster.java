package dev.holdfast.benchmarks.failover;

import static org.awaitility.Awaitility.await;

import dev.holdfast.endtoend.DatabaseControl.Durability;
import dev.holdfast.endtoend.DatabaseNode;
import dev.holdfast.endtoend.DistributedDatabase;
import dev.holdfast.endtoend.DistributedSuite;
import dev.holdfast.endtoend.NetworkNamespace;
import dev.holdfast.endtoend.ReportedDataLoss;
import dev.holdfast.endtoend.WriteTraffic;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.StringJoiner;
import tools.jackson.databind.JsonNode;

/** A cluster managed by the full Holdfast suite with default settings. */
final class HoldfastCluster implements ClusterUnderTest {

    static final String NAME = "holdfast";

    private static final Duration DECLARE_TIMEOUT = Duration.ofMinutes(3);

    private final DistributedSuite suite;
    private final DistributedDatabase database;
    private String lastReportId = "";

    private HoldfastCluster(DistributedSuite suite, DistributedDatabase database) {
        this.suite = suite;
        this.database = database;
    }

    static HoldfastCluster start(Path directory, Durability durability) throws Exception {
        DistributedSuite suite = DistributedSuite.start(directory);
        try {
            DistributedDatabase database = DistributedDatabase.start(suite);
            if (durability == Durability.ASYNC) {
                database.control().setDurability(durability, DECLARE_TIMEOUT);
            }
            return new HoldfastCluster(suite, database);
        } catch (Exception e) {
            suite.close();
            throw e;
        }
    }

    @Override
    public String name() {
        return NAME;
    }

    /** Returns the environment variables that point the {@code holdfast} command at this installation. */
    Map<String, String> commandEnvironment() throws IOException {
        return suite.control().commandEnvironment();
    }

    /** Acknowledges earlier failovers as an operator would, because only a few per hour run automatically. */
    @Override
    public void prepare() throws IOException, InterruptedException {
        database.control().acknowledgeFailovers();
        lastReportId = id(database.control().latestReport());
    }

    @Override
    public String primary() throws IOException, InterruptedException {
        return database.control().primaryNode();
    }

    @Override
    public DatabaseNode node(String node) throws IOException {
        return database.node(node);
    }

    @Override
    public NetworkNamespace network(String node) {
        return database.network(node);
    }

    @Override
    public WriteTraffic.Target target() {
        return database.target();
    }

    @Override
    public void restartNode(String node) throws Exception {
        database.restartAgent(node);
    }

    @Override
    public void switchover() throws IOException, InterruptedException {
        database.control().switchover();
    }

    /** Polls infrequently, to avoid loading the services during the failover. */
    @Override
    public void awaitNewPrimary(String formerPrimary, long postmasterPid, Duration timeout) {
        await("Holdfast has a primary again")
                .atMost(timeout)
                .pollInterval(Duration.ofMillis(500))
                .ignoreExceptionsInstanceOf(IOException.class)
                .until(() ->
                        !primary().equals(formerPrimary) || node(formerPrimary).hasRestarted(postmasterPid));
    }

    @Override
    public void awaitRecovered(Duration timeout) {
        database.control().awaitHealthy(timeout);
    }

    /** If the same server was restarted, there is no failover report and no data loss. */
    @Override
    public SelfReport selfReport() throws IOException, InterruptedException {
        JsonNode report = database.control().latestReport();
        if (id(report).equals(lastReportId)) {
            return new SelfReport("restarted in place", Optional.of(ReportedDataLoss.NONE));
        }
        StringJoiner phases = new StringJoiner(", ");
        for (JsonNode phase : report.path("phases")) {
            phases.add(
                    phase.path("name").asString() + " " + phase.path("duration").asString());
        }
        return new SelfReport(phases.toString(), Optional.of(ReportedDataLoss.of(report)));
    }

    private static String id(JsonNode report) {
        return report.path("id").asString("");
    }

    @Override
    public void close() throws IOException {
        try (suite) {
            database.close();
        }
    }
}
