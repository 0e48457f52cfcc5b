package dev.holdfast.quickstart.demo;

import dev.holdfast.quickstart.control.ControlApiClient;
import dev.holdfast.quickstart.data.Secrets;
import dev.holdfast.quickstart.database.DatabaseCluster;
import dev.holdfast.quickstart.database.DatabaseNodes;
import dev.holdfast.quickstart.database.Ledger;
import dev.holdfast.quickstart.port.Ports;
import dev.holdfast.quickstart.process.ProcessTable;
import dev.holdfast.quickstart.sample.RestartHookServer;
import dev.holdfast.quickstart.sample.SampleCluster;
import java.io.IOException;
import java.io.PrintStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.IntSupplier;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;

/**
 * Kills an HTTP node and the primary of a running quickstart, and restores a dropped table. Every count that it prints
 * is measured by its own clients, which connect through the gateway.
 */
public final class Demo {

    private static final Duration TIMEOUT = Duration.ofMinutes(3);

    /** A risk that lasts longer is not caused by the demo. */
    private static final Duration RISK_TIMEOUT = Duration.ofMinutes(1);

    private static final Duration POLL_INTERVAL = Duration.ofMillis(50);

    /** The numbers of requests and of writes before a fault, and again after it. */
    private static final int REQUESTS = 100;

    private static final int WRITES = 40;

    private static final String PRIMARY_PATH = DatabaseCluster.PATH + "/primary";

    private final Path data;
    private final Ports ports;
    private final Secrets secrets;
    private final PrintStream out;
    private final HttpClient client =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final ControlApiClient api;
    private final SampleCluster sample;

    /**
     * Creates the demo of the quickstart that has this data directory and control API.
     *
     * @throws IOException if a secret is missing and cannot be stored
     */
    public Demo(Path data, URI control, Secrets secrets, PrintStream out) throws IOException {
        this.data = data;
        this.ports = Ports.withGatewayControl(control.getPort());
        this.secrets = secrets;
        this.out = out;
        this.api = new ControlApiClient(
                client,
                control,
                secrets.get(Secrets.ADMIN),
                () -> UUID.randomUUID().toString(),
                System::nanoTime);
        this.sample = new SampleCluster(api, client, ports, secrets.get(Secrets.RESTART_HOOK), System::nanoTime);
    }

    /**
     * Runs the steps, and waits until everything that they have killed is back.
     *
     * @return whether no request failed and no row was lost
     * @throws IOException if the quickstart is not healthy enough for a step, or does not recover from it
     * @throws SQLException if the table cannot be created, read or copied, or the written rows cannot be read
     * @throws InterruptedException if interrupted; the next run starts an HTTP node that this one has left down
     */
    public boolean run() throws IOException, InterruptedException, SQLException {
        Set<String> nodes = sample.expectedNodes();
        if (nodes.size() < 2) {
            throw new IOException("the demo needs at least two enabled sample nodes (got " + nodes + ")");
        }
        for (String node : nodes) {
            start(node);
        }
        sample.awaitTraffic(nodes, TIMEOUT);
        int failedRequests = killHttpNode(nodes.iterator().next());
        int lostRows = 0;
        if (hasDatabase()) {
            lostRows = killPrimary() + restoreTable();
        } else {
            out.println("Steps 2 and 3 are skipped, because this quickstart has no database.");
        }
        sample.awaitTraffic(nodes, TIMEOUT);
        List<String> risks = api.awaitNoRisks(RISK_TIMEOUT);
        out.println();
        out.println(risks.isEmpty() ? "All nodes are back, and there is no risk." : "These risks remain:");
        risks.forEach(this::print);
        boolean lostNothing = failedRequests == 0 && lostRows == 0;
        out.println(
                lostNothing
                        ? "Nothing was lost."
                        : "FAILED. Failed requests: %d. Lost rows: %d.".formatted(failedRequests, lostRows));
        return lostNothing;
    }

    /** The cluster remains declared if a later start omits its nodes. */
    private boolean hasDatabase() throws IOException {
        return DatabaseNodes.names().stream().anyMatch(ProcessTable.readPids(data)::containsKey);
    }

    /** Returns the number of failed requests. */
    private int killHttpNode(String node) throws IOException, InterruptedException {
        out.println("1. Kill an HTTP node while a client sends requests");
        long pid = Optional.ofNullable(ProcessTable.readPids(data).get(node))
                .orElseThrow(() -> new IOException(node + " is not running"));
        RequestLoop requests =
                new RequestLoop(client, URI.create("http://127.0.0.1:" + ports.gateway() + "/"), this::printFromClient);
        Thread thread = Thread.ofPlatform().daemon().start(requests);
        try {
            awaitMore(REQUESTS, "requests", requests::sent);
            kill(node, pid);
            api.await(
                    "/api/v1/nodes/" + node,
                    view -> view.at("/status/health").asString().equals("UNHEALTHY"),
                    TIMEOUT);
            awaitMore(REQUESTS, "requests", requests::sent);
        } finally {
            thread.interrupt();
            thread.join();
        }
        start(node);
        print("Holdfast took " + node + " out of rotation. The demo has started it again.");
        print("Requests: %d sent, %d failed. The slowest took %d ms."
                .formatted(
                        requests.sent(), requests.failed(), requests.slowest().toMillis()));
        return requests.failed();
    }

    /** Returns the number of acknowledged rows that were lost. */
    private int killPrimary() throws IOException, InterruptedException, SQLException {
        out.println("2. Kill the PostgreSQL primary while a client writes");
        // The first backup runs on the primary, and the next step needs it.
        api.await(
                DatabaseCluster.PATH + "/backups",
                status -> !status.path("backups").isEmpty(),
                TIMEOUT);
        String former = primaryOf(awaitSteady());
        awaitFailoverReadiness();
        Path pidFile = data.resolve(former).resolve("data/postmaster.pid");
        Ledger ledger =
                new Ledger(ports.databaseReadWrite(), secrets.get(Secrets.DATABASE_APPLICATION), this::printFromClient);
        Thread thread = Thread.ofPlatform().daemon().start(ledger);
        try {
            awaitMore(WRITES, "writes", ledger::acknowledgedWrites);
            kill(former, Long.parseLong(Files.readAllLines(pidFile).getFirst()));
            api.await(PRIMARY_PATH, primary -> !primaryOf(primary).equals(former), TIMEOUT);
            awaitMore(WRITES, "writes", ledger::acknowledgedWrites);
        } finally {
            thread.interrupt();
            thread.join();
        }
        print("Holdfast promoted %s, and %s has rejoined as a standby.".formatted(primaryOf(awaitSteady()), former));
        // Otherwise a few runs within an hour would count as flapping, which suspends automatic failover.
        api.post(DatabaseCluster.PATH + "/failover/acknowledge", JsonNodeFactory.instance.objectNode());
        awaitFailoverReadiness();
        Ledger.Result writes = ledger.verify();
        print("Writes: %d acknowledged, %d failed. They paused for %d ms. Acknowledged rows lost: %d."
                .formatted(
                        writes.acknowledged(),
                        writes.unacknowledged(),
                        writes.longestPause().toMillis(),
                        writes.lost()));
        return writes.lost();
    }

    /** Returns the number of rows that were not restored. */
    private int restoreTable() throws IOException, InterruptedException, SQLException {
        out.println("3. Drop a table and restore it");
        print("The quickstart's backups use the built-in engine, which needs no pgBackRest.");
        String password = secrets.get(Secrets.DATABASE_APPLICATION);
        int restored = new TableRestore(api, ports.databaseReadWrite(), password, this::print).run();
        print("Rows restored: %d of %d.".formatted(restored, TableRestore.ROWS));
        return TableRestore.ROWS - restored;
    }

    private JsonNode awaitSteady() throws IOException, InterruptedException {
        return api.await(
                PRIMARY_PATH, primary -> primary.path("phase").asString().equals("STEADY"), TIMEOUT);
    }

    private void awaitFailoverReadiness() throws IOException, InterruptedException {
        api.await(
                DatabaseCluster.PATH + "/readiness",
                readiness -> !readiness.path("status").asString().equals("NOT_READY"),
                TIMEOUT);
    }

    private static String primaryOf(JsonNode primary) {
        return primary.path("primary").asString();
    }

    private void kill(String node, long pid) throws IOException {
        if (!ProcessHandle.of(pid).map(ProcessHandle::destroyForcibly).orElse(false)) {
            throw new IOException("cannot kill " + node + " (process " + pid + ")");
        }
        print("Sent SIGKILL to " + node + ".");
    }

    /** Has the launcher start a sample node unless it is running. */
    private void start(String node) throws IOException, InterruptedException {
        URI url = RestartHookServer.startUrl(ports.restartHook(), node, secrets.get(Secrets.RESTART_HOOK));
        HttpResponse<String> response = client.send(
                HttpRequest.newBuilder(url)
                        .timeout(TIMEOUT)
                        .POST(BodyPublishers.noBody())
                        .build(),
                BodyHandlers.ofString());
        if (response.statusCode() != 200) {
            throw new IOException(
                    "cannot start " + node + ": " + response.body().strip());
        }
    }

    private static void awaitMore(int count, String what, IntSupplier counter)
            throws IOException, InterruptedException {
        int target = counter.getAsInt() + count;
        long deadline = System.nanoTime() + TIMEOUT.toNanos();
        while (counter.getAsInt() < target) {
            if (System.nanoTime() - deadline > 0) {
                throw new IOException("timed out waiting for the client to complete " + count + " " + what);
            }
            new CountDownLatch(1).await(POLL_INTERVAL.toMillis(), TimeUnit.MILLISECONDS);
        }
    }

    private void printFromClient(String line) {
        print("  client: " + line);
    }

    private void print(String line) {
        out.println("   " + line);
    }
}
