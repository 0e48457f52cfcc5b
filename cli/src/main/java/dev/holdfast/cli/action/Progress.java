package dev.holdfast.cli.action;

import static dev.holdfast.cli.output.Json.text;

import dev.holdfast.cli.exit.ExitCode;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.StringJoiner;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The state of long-running work, derived from its resource.
 *
 * @param lines the current state of each step; a line is printed when it first appears
 * @param summary the result, or the current state of unfinished work
 */
public record Progress(State state, List<String> lines, String summary) {

    public enum State {
        RUNNING(ExitCode.TIMEOUT),
        SUCCEEDED(ExitCode.OK),
        /** The work has ended without proving what it was started to prove. */
        INCONCLUSIVE(ExitCode.INCONCLUSIVE),
        FAILED(ExitCode.FAILED);

        private final ExitCode exitCode;

        State(ExitCode exitCode) {
            this.exitCode = exitCode;
        }

        /** Returns the exit code of a command that stops waiting in this state. */
        public ExitCode exitCode() {
            return exitCode;
        }
    }

    static Progress ofOperation(JsonNode operation) {
        return new Progress(
                stateOf(operation),
                stepLines(text(operation, "id"), operation),
                withDetail(
                        "operation/" + text(operation, "id") + " " + text(operation, "state"),
                        text(operation, "outcome")));
    }

    /**
     * A request to an upgrade has been carried out when the upgrade waits again, or has ended. It has failed if the data
     * was not compared, or the listeners did not move.
     *
     * @param accepted the operation in the response to the request
     */
    static Progress ofUpgrade(JsonNode accepted, JsonNode operation) {
        List<String> requested =
                unfinishedSteps(accepted).stream().map(step -> text(step, "id")).toList();
        ObjectNode own = operation.asObject().deepCopy();
        own.withArray("steps").removeIf(step -> !requested.contains(text(step, "id")));
        Progress progress = ofOperation(own);
        Optional<JsonNode> approval = own.path("steps")
                .valueStream()
                .filter(step -> text(step, "kind").equals("await-approval"))
                .filter(step -> step.path("awaitingApproval").asBoolean(false)
                        || text(step, "state").equals("SUCCEEDED"))
                .findFirst();
        Optional<JsonNode> move = own.path("steps")
                .valueStream()
                .filter(step -> List.of("cutover", "rollback").contains(text(step, "kind")))
                .findFirst();
        boolean hasEnded = operation.hasNonNull("endedAt");
        if (!hasEnded && approval.isEmpty()) {
            return progress;
        }
        Optional<JsonNode> skipped = own.path("steps")
                .valueStream()
                .filter(step -> List.of("compare", "cutover", "rollback").contains(text(step, "kind")))
                .filter(step -> !text(step, "state").equals("SUCCEEDED"))
                .findFirst();
        String summary =
                hasEnded ? progress.summary() : text(skipped.or(() -> move).orElse(approval.orElseThrow()), "detail");
        boolean failed = (hasEnded && progress.state() == State.FAILED) || skipped.isPresent();
        return new Progress(failed ? State.FAILED : State.SUCCEEDED, progress.lines(), summary);
    }

    static List<JsonNode> unfinishedSteps(JsonNode operation) {
        return operation
                .path("steps")
                .valueStream()
                .filter(step -> !step.hasNonNull("endedAt"))
                .toList();
    }

    static Progress ofRestore(JsonNode restore) {
        Progress operation = ofOperation(restore.path("operation"));
        List<String> lines = new ArrayList<>(operation.lines());
        JsonNode job = restore.path("progress");
        if (job.isObject()) {
            lines.add(text(job, "phase") + " on " + text(job, "node")
                    + (job.hasNonNull("percent") ? ": " + text(job, "percent") + "%" : ""));
        }
        if (restore.hasNonNull("preview")) {
            lines.add(describePreview(restore));
        }
        return new Progress(operation.state(), lines, operation.summary());
    }

    /** A restore that pauses has done what was asked for once its copy accepts connections. */
    static Progress ofPreview(JsonNode restore) {
        if (!restore.hasNonNull("preview")) {
            return ofRestore(restore);
        }
        JsonNode operation = restore.path("operation");
        return new Progress(
                State.SUCCEEDED,
                ofOperation(operation).lines(),
                "restore/" + text(operation, "id") + " awaits approval. " + describePreview(restore));
    }

    /** Discarding has succeeded only if the agent has deleted the copy. */
    static Progress ofDiscard(JsonNode restore) {
        Progress progress = ofRestore(restore);
        boolean deleted = restore.at("/operation/steps")
                .valueStream()
                .anyMatch(step -> text(step, "id").equals("discard")
                        && text(step, "state").equals("SUCCEEDED"));
        return progress.state() == State.RUNNING
                ? progress
                : new Progress(deleted ? State.SUCCEEDED : State.FAILED, progress.lines(), progress.summary());
    }

    private static String describePreview(JsonNode restore) {
        return "The copy is served read-only at " + text(restore, "preview/uri") + " until "
                + text(restore, "approvalDeadline");
    }

    /**
     * A drill that ran to its end but missed an objective has failed.
     *
     * @param operation the drill's operation, which shows the steps that await approval; missing after it has ended
     */
    static Progress ofDrill(JsonNode report, JsonNode operation) {
        State state = stateOf(report);
        StringJoiner summary = new StringJoiner("\n");
        summary.add(withDetail("drill/" + text(report, "id") + " " + text(report, "state"), text(report, "outcome")));
        for (String name : List.of("rto", "rpo")) {
            JsonNode objective = report.path(name);
            if (state != State.RUNNING && objective.isObject()) {
                String measured = objective.hasNonNull("measured") ? ", measured " + text(objective, "measured") : "";
                summary.add(withDetail(
                        name.toUpperCase(Locale.ROOT) + " " + text(objective, "verdict") + " (objective "
                                + text(objective, "objective") + measured + ")",
                        text(objective, "detail")));
                state = text(objective, "verdict").equals("MISSED") ? State.FAILED : state;
            }
        }
        if (state == State.SUCCEEDED && lacksMeasurement(report)) {
            state = State.INCONCLUSIVE;
        }
        report.path("notes").forEach(note -> summary.add(note.asString()));
        return new Progress(
                state, stepLines(text(report, "id"), operation.isObject() ? operation : report), summary.toString());
    }

    /** A dry run is not meant to measure anything, and a plan that moves no data has no RPO to measure. */
    private static boolean lacksMeasurement(JsonNode drill) {
        boolean movesData = drill.path("steps")
                .valueStream()
                .anyMatch(step -> List.of("switchover", "failover", "restore").contains(text(step, "kind")));
        boolean met = text(drill, "rto/verdict").equals("MET")
                && (!movesData || text(drill, "rpo/verdict").equals("MET"));
        return !met && !text(drill, "mode").equals("DRY_RUN");
    }

    /** Compares the store with the response that accepted the request, which still names the former primary. */
    static Progress ofStoreFailover(JsonNode accepted, JsonNode store) {
        String primary = text(store, "primary");
        // Another replica may not have read the request yet.
        boolean started =
                store.path("epoch").asLong(0) >= accepted.path("epoch").asLong();
        List<String> lines =
                started ? List.of(withDetail(text(store, "phase"), text(store.path("blocked"), "reason"))) : List.of();
        if (!started || !text(store, "phase").equals("STEADY")) {
            return new Progress(State.RUNNING, lines, "The store's primary is being replaced");
        }
        return primary.equals(text(accepted, "primary"))
                ? new Progress(State.FAILED, lines, primary + " is still the store's primary; see `holdfast store`")
                : new Progress(State.SUCCEEDED, lines, primary + " is the store's primary");
    }

    /** A blocked failover is still running, because it resumes when the cause is removed. */
    static Progress ofFailover(JsonNode report) {
        String reportState = text(report, "state");
        List<String> lines = new ArrayList<>();
        for (JsonNode phase : report.path("phases")) {
            lines.add(text(phase, "name")
                    + (phase.hasNonNull("duration") ? " took " + text(phase, "duration") : " is running"));
        }
        if (reportState.equals("BLOCKED")) {
            lines.add("blocked; `holdfast status " + text(report, "cluster") + "` shows the reason and the remedy");
        }
        State state = switch (reportState) {
            case "RUNNING", "BLOCKED" -> State.RUNNING;
            case "COMPLETED" -> State.SUCCEEDED;
            default -> State.FAILED;
        };
        StringJoiner details = new StringJoiner(", ");
        if (report.hasNonNull("primary")) {
            details.add(text(report, "primary") + " replaced " + text(report, "formerPrimary"));
        }
        if (report.hasNonNull("outage")) {
            details.add("outage " + text(report, "outage"));
        }
        if (report.hasNonNull("dataLossSummary")) {
            details.add("data loss: " + text(report, "dataLossSummary"));
        }
        return new Progress(
                state, lines, withDetail("failover/" + text(report, "id") + " " + reportState, details.toString()));
    }

    /** An evacuation that ends or fails back before the region is empty has failed. */
    static Progress ofEvacuation(JsonNode evacuation) {
        return ofEvacuation(
                evacuation,
                switch (text(evacuation, "phase")) {
                    case "DRAINING", "MOVING_PRIMARIES" -> State.RUNNING;
                    case "EVACUATED" ->
                        evacuation.path("remainingPrimaries").isEmpty() ? State.SUCCEEDED : State.RUNNING;
                    default -> State.FAILED;
                });
    }

    /** A failback has failed if the region is evacuated again. */
    static Progress ofFailback(JsonNode evacuation) {
        return ofEvacuation(
                evacuation,
                switch (text(evacuation, "phase")) {
                    case "FAILING_BACK" -> State.RUNNING;
                    case "ENDED" -> State.SUCCEEDED;
                    default -> State.FAILED;
                });
    }

    private static Progress ofEvacuation(JsonNode evacuation, State state) {
        String line = withDetail(
                text(evacuation, "phase") + (evacuation.path("paused").asBoolean(false) ? " (paused)" : ""),
                text(evacuation, "status"));
        return new Progress(state, List.of(line), "evacuation/" + text(evacuation, "id") + " " + line);
    }

    private static State stateOf(JsonNode work) {
        if (text(work, "state").equals("SUCCEEDED")) {
            return State.SUCCEEDED;
        }
        return work.hasNonNull("endedAt") ? State.FAILED : State.RUNNING;
    }

    private static List<String> stepLines(String operationId, JsonNode work) {
        List<String> lines = new ArrayList<>();
        for (JsonNode step : work.path("steps")) {
            if (step.path("awaitingApproval").asBoolean(false)) {
                lines.add(withDetail(text(step, "id") + " awaits approval", text(step, "detail"))
                        + approvalCommands(operationId, work, step));
            } else if (!text(step, "state").equals("PENDING")) {
                lines.add(withDetail(text(step, "id") + " " + text(step, "state"), text(step, "detail")));
            }
        }
        return lines;
    }

    private static String approvalCommands(String operationId, JsonNode work, JsonNode step) {
        if (text(work, "type").equals("UPGRADE")) {
            String upgrade = "\n          holdfast upgrade " + text(work, "cluster");
            return text(work, "parameters/serving").equals(text(work, "cluster"))
                    ? upgrade + " --cutover\n          holdfast cancel " + operationId
                    : upgrade + " --finish" + upgrade + " --rollback";
        }
        String approve = "\n          holdfast approve " + operationId;
        if (!text(work, "type").equals("RESTORE")) {
            return approve + " --step " + text(step, "id");
        }
        return approve
                + (work.at("/parameters/inPlace").asBoolean(false) ? " --confirm " + text(work, "cluster") : "")
                + "\n          holdfast discard " + operationId;
    }

    static String withDetail(String heading, String detail) {
        return detail.isEmpty() ? heading : heading + ": " + detail;
    }
}
