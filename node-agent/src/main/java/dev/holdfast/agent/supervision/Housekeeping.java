package dev.holdfast.agent.supervision;

import dev.holdfast.agent.postgres.PostgresException;
import dev.holdfast.agent.postgres.engine.PostgresEngine;
import java.time.Duration;

/** Runs slow maintenance tasks, so that they do not delay the supervisor. */
public final class Housekeeping {

    private static final String ARCHIVING = "archive leftover WAL";

    private final PostgresEngine engine;
    private final Duration retention;
    private final int maxCopies;

    /** At most {@code maxCopies} replaced data directories are retained, each for {@code retention}. */
    public Housekeeping(PostgresEngine engine, Duration retention, int maxCopies) {
        this.engine = engine;
        this.retention = retention;
        this.maxCopies = maxCopies;
    }

    /** Prevents the server log from filling the disk that holds the agent record. */
    public void rotateServerLog() {
        engine.problems().run("rotate the server log", engine.maintenance()::rotateLog);
    }

    public void deleteReplaced() {
        engine.problems()
                .run(
                        "delete replaced data directories",
                        () -> engine.maintenance().deleteReplaced(retention, maxCopies));
    }

    /** Archives WAL that PostgreSQL no longer archives after a primary was replaced. */
    public void archiveLeftoverWal() {
        try {
            engine.maintenance().archiveLeftoverWal();
            engine.problems().clear(ARCHIVING);
        } catch (PostgresException e) {
            // A server that is starting or stopping rejects the queries of a pass.
            if (engine.localServer().isReady()) {
                engine.problems().recordFailure(ARCHIVING, String.valueOf(e.getMessage()));
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
