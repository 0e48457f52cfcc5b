package dev.holdfast.agent.backup;

import dev.holdfast.agent.postgres.PostgresException;
import java.io.IOException;

/** Removes what another feature has left in a database from a restored copy of it. Every restore calls all such beans. */
public interface CopyCleanup {

    /**
     * Cleans a copy whose server is stopped.
     *
     * @throws IOException if a single-user server cannot be started, or its output cannot be read
     * @throws PostgresException if a statement fails
     * @throws InterruptedException if interrupted while that server runs
     */
    void clean(IsolatedServer copy) throws IOException, PostgresException, InterruptedException;
}
