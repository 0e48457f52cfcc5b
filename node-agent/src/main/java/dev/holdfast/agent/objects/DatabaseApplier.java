package dev.holdfast.agent.objects;

import static dev.holdfast.agent.postgres.process.AdminSession.quote;

import dev.holdfast.agent.postgres.process.AdminSession;
import dev.holdfast.agent.postgres.process.PostgresClient;
import dev.holdfast.model.objects.DatabaseSpec;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;

/** Creates databases and extensions, and corrects the owners of databases. Never drops anything. */
final class DatabaseApplier {

    private DatabaseApplier() {}

    static void apply(
            PostgresClient client, AdminSession session, String name, DatabaseSpec database, Findings findings) {
        String field = "databases[" + name + "]";
        findings.attempt(field, () -> {
            Optional<String> owner =
                    session.value("SELECT pg_get_userbyid(datdba) FROM pg_database WHERE datname = ?", name);
            if (owner.isEmpty()) {
                session.execute("CREATE DATABASE " + quote(name)
                        + database.owner().map(role -> " OWNER " + quote(role)).orElse(""));
                findings.changed("created database " + name);
            } else if (database.owner().isPresent() && !owner.equals(database.owner())) {
                session.execute("ALTER DATABASE " + quote(name) + " OWNER TO "
                        + quote(database.owner().get()));
                findings.changed("changed the owner of database " + name + " from " + owner.get() + " to "
                        + database.owner().get());
            }
            if (!database.extensions().isEmpty()) {
                createExtensions(client, name, database.extensions(), findings);
            }
        });
    }

    private static void createExtensions(PostgresClient client, String database, List<String> names, Findings findings)
            throws SQLException {
        try (AdminSession session = AdminSession.open(client, database)) {
            List<String> installed = session.values("SELECT extname FROM pg_extension");
            // An extension without a schema of its own goes to the first one in the path.
            session.execute("SET search_path = public");
            for (String name : names) {
                if (!installed.contains(name)) {
                    findings.attempt(
                            "databases[" + database + "].extensions[" + name + "]",
                            () -> {
                                session.execute("CREATE EXTENSION IF NOT EXISTS " + quote(name) + " CASCADE");
                                findings.changed("created extension " + name + " in database " + database);
                            },
                            findings::fail);
                }
            }
        }
    }
}
