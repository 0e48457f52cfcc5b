package dev.holdfast.agent.supervision;

import dev.holdfast.agent.postgres.engine.PostgresEngine;
import dev.holdfast.model.postgres.NodeProblem;
import java.util.List;
import java.util.Optional;

/** Tells a node without a database from one whose database cannot be found, and reports the latter. Not thread-safe. */
final class DataPresence {

    private static final String SOURCE = "data directory";

    private final PostgresEngine engine;
    private boolean checked;

    DataPresence(PostgresEngine engine) {
        this.engine = engine;
    }

    /**
     * Returns whether the data directory is provably absent or empty, and updates the node's problems.
     *
     * @param hasRole whether a command has assigned the node a role, so that it should have data
     * @param idle whether no command is running; one that is may be about to install the data
     */
    boolean check(boolean hasRole, boolean idle) {
        boolean mayReport = idle || !checked;
        checked = true;
        if (engine.queries().hasData()) {
            engine.problems().clear(SOURCE);
            return false;
        }
        Optional<String> doubt = engine.queries().doubtAboutAbsence();
        Optional<String> problem = doubt;
        if (doubt.isEmpty() && hasRole) {
            problem = Optional.of("has a role, but no data directory. Check that its volume is mounted."
                    + " To start over, move the agent's state directory aside");
        }
        if (mayReport) {
            engine.problems()
                    .update(
                            SOURCE,
                            problem.map(text -> List.of(new NodeProblem(NodeProblem.Type.DATA_MISSING, text)))
                                    .orElse(List.of()));
        }
        return doubt.isEmpty();
    }
}
