package dev.holdfast.endtoend;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;

/**
 * Holds a failover up where one phase ends and the next one has not begun: the store lets the change wait that begins it. The
 * controller has done the phase's work by then, and nobody else knows.
 */
final class HeldFailover implements AutoCloseable {

    /** Stays in the store, and holds nobody up once the lock is free. */
    private static final String TRIGGER = """
            CREATE OR REPLACE FUNCTION wait_for_test() RETURNS trigger LANGUAGE plpgsql AS $$
            BEGIN
                PERFORM pg_advisory_xact_lock_shared(hashtext(NEW.evidence ->> 'phase'));
                RETURN NEW;
            END
            $$;
            CREATE OR REPLACE TRIGGER wait_for_test BEFORE INSERT ON journal
            FOR EACH ROW EXECUTE FUNCTION wait_for_test()""";

    private static final List<String> PHASES = List.of("PROMOTING", "REPOINTING", "VERIFYING", "RECOVERING");

    private final Connection store;

    private HeldFailover(Connection store) {
        this.store = store;
    }

    /**
     * From now on none gets further.
     *
     * @param phase that doesn't begin until this is closed
     * @param store a session of its own, which is closed with this
     */
    static HeldFailover before(String phase, Connection store) throws SQLException {
        try (Statement statement = store.createStatement()) {
            statement.execute(TRIGGER);
            // One transaction can pass through several phases, and its events name only the last. That happens to
            // REPOINTING when a standby already streams from the candidate.
            for (String held : PHASES.subList(PHASES.indexOf(phase), PHASES.size())) {
                statement.execute("SELECT pg_advisory_lock(hashtext(" + statement.enquoteLiteral(held) + "))");
            }
        }
        return new HeldFailover(store);
    }

    /** Whether one has come that far. */
    boolean isThere() throws SQLException {
        try (Statement statement = store.createStatement();
                ResultSet result = statement.executeQuery("SELECT EXISTS (SELECT FROM pg_stat_activity"
                        + " WHERE pg_backend_pid() = ANY (pg_blocking_pids(pid)))")) {
            return result.next() && result.getBoolean(1);
        }
    }

    /** Lets it go on. */
    @Override
    public void close() throws SQLException {
        store.close();
    }
}
