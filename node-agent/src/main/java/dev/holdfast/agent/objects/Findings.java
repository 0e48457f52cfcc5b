package dev.holdfast.agent.objects;

import dev.holdfast.api.agent.ObjectsResponse;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import org.postgresql.util.PSQLException;
import org.postgresql.util.ServerErrorMessage;

/** Collects the changes and errors of one request. Not thread-safe. */
final class Findings {

    /** SQLSTATEs and their classes: connection, rollback, read-only, resources, object in use, lock, intervention. */
    private static final List<String> TRANSIENT = List.of("08", "40", "25006", "53300", "55006", "55P03", "57");

    private static final int MAX_ERROR_LENGTH = 500;

    private final List<String> changes = new ArrayList<>();
    private final List<String> errors = new ArrayList<>();
    private Optional<String> pending = Optional.empty();
    private boolean rejected;

    /** Work on one object. */
    @FunctionalInterface
    interface Step {
        void run() throws SQLException;
    }

    /** Runs the step, and records its failure under the field of the declaration. Other objects are unaffected. */
    void attempt(String field, Step step) {
        attempt(field, step, this::reject);
    }

    /** Like {@link #attempt(String, Step)}, but passes the field and a lasting error to {@code onError}. */
    void attempt(String field, Step step, BiConsumer<String, String> onError) {
        try {
            step.run();
        } catch (SQLException e) {
            if (TRANSIENT.stream().anyMatch(String.valueOf(e.getSQLState())::startsWith)) {
                defer(field + ": " + describe(e));
            } else {
                onError.accept(field, describe(e));
            }
        }
    }

    void changed(String description) {
        changes.add(description);
    }

    /** Records an error that only a person can resolve. */
    void reject(String field, String error) {
        rejected = true;
        fail(field, error);
    }

    /** Records an error that a rollout of parameters or binaries may resolve. */
    void fail(String field, String error) {
        String line = error.replaceAll("\\s+", " ").strip();
        errors.add(field + ": " + line.substring(0, Math.min(line.length(), MAX_ERROR_LENGTH)));
    }

    /** Records that the request is incomplete. The first reason is reported, because it often causes the others. */
    void defer(String reason) {
        pending = pending.or(() -> Optional.of(reason));
    }

    boolean isPending() {
        return pending.isPresent();
    }

    ObjectsResponse toResponse() {
        return new ObjectsResponse(pending, changes, errors, rejected);
    }

    /** Omits the context of the error, which can quote the statement. */
    private static String describe(SQLException error) {
        ServerErrorMessage server = error instanceof PSQLException postgres ? postgres.getServerErrorMessage() : null;
        if (server == null) {
            return String.valueOf(error.getMessage());
        }
        return server.getMessage() + (server.getHint() == null ? "" : ". " + server.getHint());
    }
}
