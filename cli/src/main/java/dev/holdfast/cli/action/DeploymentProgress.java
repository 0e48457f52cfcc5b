package dev.holdfast.cli.action;

import static dev.holdfast.cli.output.Json.text;

import dev.holdfast.cli.output.Description;
import dev.holdfast.cli.output.Table;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.TreeMap;
import tools.jackson.databind.JsonNode;

/** Derives the progress of a deployment from its resource. */
public final class DeploymentProgress {

    private DeploymentProgress() {}

    /**
     * Returns the progress of a rollout. One that can no longer succeed has failed as soon as the traffic has returned to
     * the previous release, although the deployment ends only when its instances have been removed.
     */
    public static Progress of(JsonNode deployment) {
        JsonNode regions = deployment.path("regions");
        boolean cannotSucceed = text(deployment, "state").equals("ROLLING_BACK")
                || regions.valueStream().anyMatch(region -> region.hasNonNull("failure"));
        boolean returningTraffic = regions.valueStream()
                .anyMatch(region -> text(region, "phase").equals("ROLLING_BACK") && hasTraffic(region));
        if (text(deployment, "state").equals("SUCCEEDED")) {
            return progress(deployment, Progress.State.SUCCEEDED);
        }
        boolean failed = deployment.hasNonNull("endedAt") || (cannotSucceed && !returningTraffic);
        return progress(deployment, failed ? Progress.State.FAILED : Progress.State.RUNNING);
    }

    /** Returns the progress of a rollback that was requested, which succeeds when the traffic has returned. */
    public static Progress ofRollback(JsonNode deployment) {
        if (isRolledBack(deployment)) {
            return progress(deployment, Progress.State.SUCCEEDED);
        }
        return progress(deployment, deployment.hasNonNull("endedAt") ? Progress.State.FAILED : Progress.State.RUNNING);
    }

    /** Returns whether every region has abandoned the release, and sends its traffic to the previous one if it has any. */
    public static boolean isRolledBack(JsonNode deployment) {
        JsonNode regions = deployment.path("regions");
        return regions.valueStream().anyMatch(DeploymentProgress::isRollback)
                && regions.valueStream()
                        .filter(region -> !region.path("catchingUp").asBoolean(false)) // It follows the other regions.
                        .allMatch(region ->
                                isRollback(region) && (hasReturned(region) || !region.hasNonNull("previousRelease")));
    }

    private static boolean isRollback(JsonNode region) {
        return List.of("ROLLING_BACK", "ROLLED_BACK").contains(text(region, "phase"));
    }

    /** A share of 0 is not enough while the previous release has no ready instance. */
    private static boolean hasReturned(JsonNode region) {
        boolean awaitsInstances = text(region, "phase").equals("ROLLING_BACK")
                && text(region, "ready").equals("0");
        return !hasTraffic(region) && !awaitsInstances;
    }

    private static boolean hasTraffic(JsonNode region) {
        return !text(region, "share").equals("0");
    }

    /** The signals change with every request, so only the summary has them. */
    private static Progress progress(JsonNode deployment, Progress.State state) {
        List<String> lines = new ArrayList<>();
        if (List.of("PAUSED", "HALTED").contains(text(deployment, "state"))) {
            lines.add(Progress.withDetail(text(deployment, "state"), text(deployment, "outcome"))
                    + hint("resume", deployment));
        }
        StringJoiner summary = new StringJoiner("\n");
        summary.add(Progress.withDetail(
                "deployment/%s (version %s) %s"
                        .formatted(
                                text(deployment, "id"), text(deployment, "release/version"), text(deployment, "state")),
                text(deployment, "outcome")));
        Map<String, JsonNode> regions = new TreeMap<>();
        deployment.path("regions").properties().forEach(region -> regions.put(region.getKey(), region.getValue()));
        regions.forEach((id, region) -> {
            String phase = describePhase(deployment, region);
            Optional<String> obstacle = describeObstacle(deployment, region);
            lines.add(id + ": " + phase);
            obstacle.ifPresent(line -> lines.add(id + ": " + line));
            StringJoiner details = new StringJoiner("\n").add(phase);
            obstacle.ifPresent(details::add);
            if (region.hasNonNull("analysis")) {
                details.add(describeAnalysis(region));
            }
            summary.add(Description.section(id, details.toString()));
        });
        return new Progress(state, lines, summary.toString());
    }

    private static String describePhase(JsonNode deployment, JsonNode region) {
        String phase = text(region, "phase");
        StringJoiner line = new StringJoiner(", ").add(phase);
        int steps = deployment.at("/rollout/strategy/steps").size();
        if (phase.equals("DEPLOYING") && steps > 0 && region.hasNonNull("previousRelease")) {
            line.add("step " + (region.path("step").asInt(0) + 1) + " of " + steps);
        }
        if (!phase.equals("WAITING")) {
            line.add(text(region, "share") + "% of the traffic on the new release");
        }
        switch (phase) {
            case "DEPLOYING" -> line.add(text(region, "ready") + " ready");
            case "BAKING" -> line.add("bake time " + text(deployment, "rollout/bakeTime"));
            case "AWAITING_SCALE_DOWN" ->
                line.add("scale-down delay " + text(deployment, "rollout/strategy/scaleDownDelay"));
            default -> {}
        }
        if (region.path("catchingUp").asBoolean(false)) {
            line.add("gets no traffic until it has caught up");
        }
        return line.toString();
    }

    private static Optional<String> describeObstacle(JsonNode deployment, JsonNode region) {
        if (region.hasNonNull("failure")) {
            return Optional.of("failed: " + text(region, "failure"));
        }
        String awaited = text(region, "waitingFor");
        return switch (awaited) {
            case "" -> Optional.empty();
            case "APPROVAL" -> Optional.of("waiting for approval" + hint("promote", deployment));
            case "ANALYSIS" ->
                Optional.of(Progress.withDetail("waiting for analysis", text(region, "analysis/message"))
                        + hint("promote", deployment));
            default -> Optional.of("waiting for " + awaited.toLowerCase(Locale.ROOT));
        };
    }

    private static String hint(String action, JsonNode deployment) {
        return "\n          holdfast rollout %s %s --deployment %s"
                .formatted(action, text(deployment, "application"), text(deployment, "id"));
    }

    private static String describeAnalysis(JsonNode region) {
        JsonNode analysis = region.path("analysis");
        Table table = new Table(List.of("RELEASE", "REQUESTS", "ERRORS", "MEDIAN", "P95", "RESTARTS"));
        if (analysis.hasNonNull("previous")) {
            table.add(signalCells("previous", analysis.path("previous")));
        }
        table.add(signalCells("new", analysis.path("current")));
        boolean explained =
                region.hasNonNull("failure") || text(region, "waitingFor").equals("ANALYSIS");
        return Progress.withDetail("analysis " + text(analysis, "result"), explained ? "" : text(analysis, "message"))
                + "\n" + table;
    }

    private static List<String> signalCells(String release, JsonNode signals) {
        long requests = signals.path("requests").asLong(0);
        long errors = signals.path("errors").asLong(0);
        return List.of(
                release,
                text(signals, "requests"),
                requests == 0 ? "" : String.format(Locale.ROOT, "%.1f%%", 100.0 * errors / requests),
                text(signals, "medianLatency"),
                text(signals, "p95Latency"),
                text(signals, "restarts"));
    }
}
