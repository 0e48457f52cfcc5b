package dev.holdfast.agent.upgrade;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.holdfast.agent.AgentUnderTest;
import dev.holdfast.api.agent.CommandAction;
import dev.holdfast.api.upgrade.InventoryRequest;
import dev.holdfast.api.upgrade.ServerInventory;
import dev.holdfast.api.upgrade.UpgradeAgentApi;
import dev.holdfast.api.upgrade.UpgradeTask;
import dev.holdfast.api.upgrade.UpgradeTaskRequest;
import dev.holdfast.api.upgrade.UpgradeTaskStatus;
import dev.holdfast.api.upgrade.UpgradeTaskStatus.State;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.secret.Secret;
import dev.holdfast.testing.NormalizedDump;
import dev.holdfast.testing.OptionalTools;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/**
 * The primaries of a major upgrade under real agents. Sends them their tasks in the order in which failover-service
 * does. The tests of a class can share one instance, if each ends with {@link #reset}.
 */
final class UpgradeUnderTest implements AutoCloseable {

    private static final Duration TIMEOUT = Duration.ofMinutes(10);
    private static final ClusterId CLUSTER = new ClusterId("orders");
    private static final Secret PASSWORD = Secret.of("upgrade-secret");

    private final Path directory;
    private final Path targetBinDir;
    private final Map<String, String> parameters = new HashMap<>(Map.of("wal_level", "logical"));
    private final List<AgentUnderTest> agents = new ArrayList<>();
    private AgentUnderTest source;
    private AgentUnderTest target;
    private UUID upgrade = UUID.randomUUID();
    private boolean isCutOver;
    private int attempt;
    private int stream;

    /** Upgrades from this major version to 18. Skips the test if either is not installed. */
    UpgradeUnderTest(Path directory, int sourceVersion) throws IOException {
        this(directory, OptionalTools.postgresBinDir(sourceVersion), OptionalTools.postgresBinDir(18));
    }

    UpgradeUnderTest(Path directory, Path sourceBinDir, Path targetBinDir) throws IOException {
        this.directory = directory;
        this.targetBinDir = targetBinDir;
        this.source = new AgentUnderTest("old-1", directory, sourceBinDir);
        this.target = new AgentUnderTest("new-1", directory, targetBinDir);
        agents.addAll(List.of(source, target));
    }

    /** Declares a parameter for both servers. Call it before {@link #start}. */
    UpgradeUnderTest withParameter(String name, String value) {
        parameters.put(name, value);
        return this;
    }

    UpgradeUnderTest start() {
        for (AgentUnderTest agent : agents) {
            agent.start().execute(1, 1, new CommandAction.Create(parameters));
        }
        return this;
    }

    AgentUnderTest source() {
        return source;
    }

    AgentUnderTest target() {
        return target;
    }

    AgentUnderTest serving() {
        return isCutOver ? target : source;
    }

    AgentUnderTest subscriber() {
        return isCutOver ? source : target;
    }

    /** Sends all later tasks of one cluster to its new primary, which is closed together with this object. */
    void replacePrimary(AgentUnderTest former, AgentUnderTest promoted) {
        if (former.equals(source)) {
            source = promoted;
        } else {
            target = promoted;
        }
        if (!agents.contains(promoted)) {
            agents.add(promoted);
        }
    }

    /** Returns the agent's input to the dry run, which includes the obstacles and warnings of its server. */
    static ServerInventory inspect(AgentUnderTest agent) {
        return agent.client(UpgradeAgentApi.class).inspect(new InventoryRequest(CLUSTER, agent.node));
    }

    /** Runs everything from the start of an upgrade until it awaits the cutover. */
    void copy() {
        run(UpgradeTask.PREPARE);
        run(UpgradeTask.COPY_SCHEMA);
        run(UpgradeTask.COPY_DATA);
        run(UpgradeTask.ANALYZE);
        run(UpgradeTask.SYNCHRONIZE);
        run(UpgradeTask.COMPARE);
    }

    void cutOver() {
        assertThat(isCutOver).as("is cut over").isFalse();
        moveListeners();
    }

    void rollBack() {
        assertThat(isCutOver).as("is cut over").isTrue();
        moveListeners();
    }

    /** If the subscriber cannot catch up, the serving cluster resumes before the test fails. */
    private void moveListeners() {
        run(UpgradeTask.COMPARE);
        run(UpgradeTask.SYNCHRONIZE);
        attempt++;
        run(UpgradeTask.FENCE);
        UpgradeTaskStatus caughtUp = tryRun(UpgradeTask.CATCH_UP);
        if (caughtUp.state() == State.SUCCEEDED) {
            isCutOver = !isCutOver;
            stream = attempt;
        }
        run(UpgradeTask.ACTIVATE);
        run(UpgradeTask.FOLLOW);
        requireSuccess(UpgradeTask.CATCH_UP, caughtUp);
    }

    /** Ends an upgrade whose target is serving. */
    void finish() {
        assertThat(isCutOver).as("is cut over").isTrue();
        run(UpgradeTask.CLEAN_UP);
        run(UpgradeTask.RETIRE);
    }

    /** Ends an upgrade whose source is serving. */
    void cancel() {
        assertThat(isCutOver).as("is cut over").isFalse();
        run(UpgradeTask.CLEAN_UP);
        run(UpgradeTask.DISCARD);
    }

    /** Ends the upgrade in any state, and drops all roles, and all databases except {@code postgres}, on both servers. */
    void reset() throws SQLException {
        for (AgentUnderTest agent : List.of(subscriber(), serving())) {
            requireSuccess(UpgradeTask.CLEAN_UP, awaitEnd(agent, UpgradeTask.CLEAN_UP));
            for (String query : List.of(
                    "SELECT format('DROP DATABASE %I WITH (FORCE)', datname) FROM pg_database WHERE oid >= 16384",
                    "SELECT format('DROP OWNED BY %1$I; DROP ROLE %1$I', rolname) FROM pg_roles"
                            + " WHERE oid >= 16384 AND rolname !~ '^holdfast_'")) {
                for (String drop = agent.sql(query); !drop.isEmpty(); drop = agent.sql(query)) {
                    agent.sql(drop);
                }
            }
        }
        upgrade = UUID.randomUUID();
        isCutOver = false;
        attempt = 0;
        stream = 0;
    }

    /** Runs the task on the primary that it is meant for, asserts that it succeeds, and returns its detail. */
    String run(UpgradeTask task) {
        return requireSuccess(task, tryRun(task));
    }

    /** Runs the task on the primary that it is meant for, and returns its result. */
    UpgradeTaskStatus tryRun(UpgradeTask task) {
        return awaitEnd(agentOf(task), task);
    }

    /** Starts or polls the task, and waits up to a second for its result. */
    UpgradeTaskStatus poll(UpgradeTask task) {
        return send(agentOf(task), task);
    }

    private AgentUnderTest agentOf(UpgradeTask task) {
        return switch (task) {
            case PREPARE, FENCE, ACTIVATE, CLEAN_UP -> serving();
            default -> subscriber();
        };
    }

    private UpgradeTaskStatus awaitEnd(AgentUnderTest agent, UpgradeTask task) {
        long start = System.nanoTime();
        UpgradeTaskStatus result = await(task + " ends")
                .atMost(TIMEOUT)
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(10))
                .until(() -> send(agent, task), status -> status.state() != State.RUNNING);
        System.out.printf(
                "%s on %s took %d ms: %s%n", task, agent.node, (System.nanoTime() - start) / 1_000_000, result);
        return result;
    }

    private UpgradeTaskStatus send(AgentUnderTest agent, UpgradeTask task) {
        AgentUnderTest peer = agent.equals(source) ? target : source;
        return agent.client(UpgradeAgentApi.class)
                .run(new UpgradeTaskRequest(
                        CLUSTER,
                        agent.node,
                        upgrade,
                        task.name(),
                        task,
                        attempt,
                        stream,
                        Optional.of(peer.address()),
                        Optional.of(PASSWORD)));
    }

    private static String requireSuccess(UpgradeTask task, UpgradeTaskStatus status) {
        if (status.state() != State.SUCCEEDED) {
            throw new AssertionError(task + " ended as " + status.state() + ": " + status.detail());
        }
        return status.detail();
    }

    /** Connects as the superuser. */
    static Connection connect(AgentUnderTest agent, String database) throws SQLException {
        return connect(agent, database, AgentUnderTest.USER, AgentUnderTest.PASSWORD);
    }

    static Connection connect(AgentUnderTest agent, String database, String role, String password) throws SQLException {
        return DriverManager.getConnection(
                "jdbc:postgresql://" + agent.address() + "/" + database + "?ApplicationName=user", role, password);
    }

    /** Runs the statements as the superuser, and returns the first value of the last query; empty without a row. */
    static String sql(AgentUnderTest agent, String database, String statements) throws SQLException {
        try (Connection connection = connect(agent, database)) {
            return sql(connection, statements);
        }
    }

    static String sql(Connection connection, String statements) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            String value = "";
            for (boolean hasRows = statement.execute(statements);
                    hasRows || statement.getUpdateCount() >= 0;
                    hasRows = statement.getMoreResults()) {
                if (hasRows) {
                    value = statement.getResultSet().next()
                            ? String.valueOf(statement.getResultSet().getString(1))
                            : "";
                }
            }
            return value;
        }
    }

    /** Returns the server's roles, definitions and rows, as described by {@link NormalizedDump#of}. */
    List<String> dump(AgentUnderTest agent) throws IOException, InterruptedException {
        return NormalizedDump.of(targetBinDir, agent.port, AgentUnderTest.USER, AgentUnderTest.PASSWORD, directory);
    }

    /** Asserts that {@code pg_dumpall} finds no difference. Sequences are equal only right after the listeners moved. */
    void assertEqualDumps() throws IOException, InterruptedException {
        NormalizedDump.assertEqual(dump(source), dump(target));
    }

    @Override
    public void close() throws IOException {
        for (AgentUnderTest agent : agents) {
            agent.close();
        }
    }
}
