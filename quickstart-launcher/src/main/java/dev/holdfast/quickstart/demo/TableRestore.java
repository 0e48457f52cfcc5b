package dev.holdfast.quickstart.demo;

import dev.holdfast.quickstart.control.ControlApiClient;
import dev.holdfast.quickstart.database.DatabaseCluster;
import java.io.IOException;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Consumer;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Drops a table and copies it back from a restore that pauses before its cutover. Unlike a restore in place, this
 * discards no other write.
 *
 * @param port the gateway's read-write listener
 * @param password that of the role {@link DatabaseCluster#APPLICATION}
 * @param log receives a line for each step
 */
record TableRestore(ControlApiClient api, int port, String password, Consumer<String> log) {

    static final int ROWS = 1000;

    private static final String TABLE = "public.quickstart_demo";

    private static final Duration TIMEOUT = Duration.ofMinutes(10);

    /** Returns how many of the {@link #ROWS} original rows the table has afterward. */
    int run() throws IOException, InterruptedException, SQLException {
        Set<String> original;
        Instant beforeDrop;
        try (Connection connection = connect(port);
                Statement statement = connection.createStatement()) {
            statement.execute("DROP TABLE IF EXISTS " + TABLE);
            // Random values cannot be mistaken for those of an earlier run.
            statement.execute("CREATE TABLE %s AS SELECT gen_random_uuid()::text AS id FROM generate_series(1, %d)"
                    .formatted(TABLE, ROWS));
            original = readRows(connection);
            beforeDrop = readClock(statement);
            statement.execute("DROP TABLE " + TABLE);
        }
        log.accept("Created the table %s with %d rows, and dropped it.".formatted(TABLE, ROWS));

        Set<String> recovered = readRowsAt(beforeDrop);
        try (Connection connection = connect(port);
                Statement create = connection.createStatement();
                PreparedStatement insert = connection.prepareStatement("INSERT INTO " + TABLE + " SELECT unnest(?)")) {
            create.execute("CREATE TABLE " + TABLE + " (id text)");
            insert.setArray(1, connection.createArrayOf("text", recovered.toArray(String[]::new)));
            insert.executeUpdate();
            log.accept("Copied the table back and discarded the copy. No other table was changed.");
            original.retainAll(readRows(connection));
        }
        return original.size();
    }

    private Set<String> readRowsAt(Instant time) throws IOException, InterruptedException, SQLException {
        log.accept("Recovering a read-only copy of the database from the last backup and the archived WAL, as in:");
        log.accept("  holdfast restore %s --time %s --pause-before-cutover".formatted(DatabaseCluster.ID, time));
        ObjectNode request = JsonNodeFactory.instance
                .objectNode()
                .put("cluster", DatabaseCluster.ID)
                .put("pauseBeforeCutover", true);
        request.putObject("target").put("time", time.toString());
        String id = api.post("/api/v1/restores", request)
                .requiredAt("/operation/id")
                .asString();
        String path = "/api/v1/restores/" + id;
        JsonNode restore = api.await(path, view -> view.hasNonNull("preview") || hasEnded(view), TIMEOUT);
        if (hasEnded(restore)) {
            throw new IOException(
                    "the restore failed: " + restore.at("/operation/outcome").asString());
        }
        try (Connection copy = connect(restore.requiredAt("/preview/port").asInt())) {
            return readRows(copy);
        } finally {
            api.post("/api/v1/operations/" + id + "/cancel", JsonNodeFactory.instance.objectNode());
            api.await(path, TableRestore::hasEnded, TIMEOUT);
        }
    }

    private static boolean hasEnded(JsonNode restore) {
        return restore.path("operation").hasNonNull("endedAt");
    }

    private Connection connect(int serverPort) throws SQLException {
        return DriverManager.getConnection(
                "jdbc:postgresql://127.0.0.1:%d/%s?loginTimeout=60&socketTimeout=60"
                        .formatted(serverPort, DatabaseCluster.APPLICATION),
                DatabaseCluster.APPLICATION,
                password);
    }

    private static Set<String> readRows(Connection connection) throws SQLException {
        Set<String> ids = new HashSet<>();
        try (Statement statement = connection.createStatement();
                ResultSet rows = statement.executeQuery("SELECT id FROM " + TABLE)) {
            while (rows.next()) {
                ids.add(rows.getString(1));
            }
        }
        return ids;
    }

    private static Instant readClock(Statement statement) throws SQLException {
        try (ResultSet row = statement.executeQuery("SELECT clock_timestamp()")) {
            row.next();
            return row.getObject(1, OffsetDateTime.class).toInstant();
        }
    }
}
