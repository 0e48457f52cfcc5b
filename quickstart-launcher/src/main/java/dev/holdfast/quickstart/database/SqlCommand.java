package dev.holdfast.quickstart.database;

import dev.holdfast.quickstart.process.Jvm;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import org.postgresql.ds.PGSimpleDataSource;

/** Runs one SQL statement on the sample database, for users who do not have {@code psql}. */
public final class SqlCommand {

    private static final String PASSWORD_VARIABLE = "PGPASSWORD";

    private SqlCommand() {}

    /** Returns the definition of a shell function {@code sql} that runs this class from the launcher's jar. */
    public static String shellFunction(Path jar, int port, String password) {
        return "sql() { %s=%s '%s' -cp '%s' %s %d \"$1\"; }"
                .formatted(PASSWORD_VARIABLE, password, Jvm.executable(), jar, SqlCommand.class.getName(), port);
    }

    /** Prints the first column of each row. Exits with 1 if the statement fails, and with 2 for invalid arguments. */
    public static void main(String[] arguments) {
        if (arguments.length != 2) {
            System.err.println("usage: SqlCommand PORT STATEMENT");
            System.exit(2);
        }
        PGSimpleDataSource source = new PGSimpleDataSource();
        source.setUrl("jdbc:postgresql://127.0.0.1:" + arguments[0] + "/" + DatabaseCluster.APPLICATION
                + "?loginTimeout=60&socketTimeout=60");
        try (Connection connection =
                        source.getConnection(DatabaseCluster.APPLICATION, System.getenv(PASSWORD_VARIABLE));
                Statement statement = connection.createStatement()) {
            if (statement.execute(arguments[1])) {
                try (ResultSet rows = statement.getResultSet()) {
                    while (rows.next()) {
                        System.out.println(rows.getString(1));
                    }
                }
            }
        } catch (SQLException e) {
            System.err.println(e.getMessage());
            System.exit(1);
        }
    }
}
