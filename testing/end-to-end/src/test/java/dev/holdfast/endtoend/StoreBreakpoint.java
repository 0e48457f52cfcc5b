package dev.holdfast.endtoend;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;

/**
 * Blocks a store transaction before it records its event. In a failover, the controller has then done the work of the
 * previous phase but has not recorded it.
 */
final class StoreBreakpoint implements AutoCloseable {

    /** The trigger remains in the store, but blocks nothing once the lock is released. */
    private static final String TRIGGER = """
            CREATE OR REPLACE FUNCTION wait_for_test() RETURNS trigger LANGUAGE plpgsql AS $$
            BEGIN
                PERFORM pg_advisory_xact_lock_shared(hashtext(NEW.evidence ->> 'phase'));
                PERFORM pg_advisory_xact_lock_shared(hashtext(NEW.type));
                PERFORM pg_advisory_xact_lock_shared(hashtext(NEW.evidence ->> 'step'));
                RETURN NEW;
            END
            $$;
            CREATE OR REPLACE TRIGGER wait_for_test BEFORE INSERT ON journal
            FOR EACH ROW EXECUTE FUNCTION wait_for_test()""";

    private static final List<String> PHASES = List.of("PROMOTING", "REPOINTING", "VERIFYING", "RECOVERING");

    private final Connection store;

    private StoreBreakpoint(Connection store) {
        this.store = store;
    }

    /**
     * Sets a breakpoint for all failovers.
     *
     * @param phase the phase that cannot start until the breakpoint is closed
     * @param store a dedicated connection, which is closed with the breakpoint
     */
    static StoreBreakpoint beforePhase(String phase, Connection store) throws SQLException {
        // One transaction can pass through several phases, and its events name only the last. That happens to
        // REPOINTING when a standby already streams from the candidate.
        return block(PHASES.subList(PHASES.indexOf(phase), PHASES.size()), store);
    }

    /** Sets a breakpoint for the transactions that record an event of this type or step. It closes the connection. */
    static StoreBreakpoint beforeEvent(String type, Connection store) throws SQLException {
        return block(List.of(type), store);
    }

    private static StoreBreakpoint block(List<String> phasesOrTypes, Connection store) throws SQLException {
        try (Statement statement = store.createStatement()) {
            statement.execute(TRIGGER);
            for (String blocked : phasesOrTypes) {
                statement.execute("SELECT pg_advisory_lock(hashtext(" + statement.enquoteLiteral(blocked) + "))");
            }
        }
        return new StoreBreakpoint(store);
    }

    /** Returns whether a transaction is waiting at the breakpoint. */
    boolean isReached() throws SQLException {
        try (Statement statement = store.createStatement();
                ResultSet result = statement.executeQuery("SELECT EXISTS (SELECT FROM pg_stat_activity"
                        + " WHERE pg_backend_pid() = ANY (pg_blocking_pids(pid)))")) {
            return result.next() && result.getBoolean(1);
        }
    }

    /** Lets the transaction continue. */
    @Override
    public void close() throws SQLException {
        store.close();
    }
}
