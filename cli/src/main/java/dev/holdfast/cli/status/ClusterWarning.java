package dev.holdfast.cli.status;

import static dev.holdfast.cli.output.Json.text;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import tools.jackson.databind.JsonNode;

/**
 * A risk that the gateway's status of a cluster shows, even while the control services are down.
 *
 * @param remedy may be empty
 * @param rule the alert rule that reports the same risk
 * @param critical whether clients are affected, although no alert rule reports it
 */
record ClusterWarning(String summary, String remedy, Optional<String> rule, boolean critical) {

    private static final Map<String, String> HOLD_EFFECTS = Map.of(
            "KEEP_PRIMARY", "switchovers are held",
            "KEEP_RUNNING", "switchovers and restarts of the primary are held",
            "WRITES_PAUSED", "writes are paused",
            "WRITES_FENCED", "it rejects writes");

    private ClusterWarning(String summary, String remedy, Optional<String> rule) {
        this(summary, remedy, rule, false);
    }

    private ClusterWarning(String summary) {
        this(summary, "", Optional.empty());
    }

    static List<ClusterWarning> allOf(JsonNode cluster) {
        List<ClusterWarning> warnings = new ArrayList<>();
        JsonNode primary = cluster.path("primary");
        if (primary.hasNonNull("blocked")) {
            warnings.add(new ClusterWarning(
                    "failover is blocked: " + text(primary, "blocked/reason"),
                    text(primary, "blocked/remedy"),
                    Optional.of("FAILOVER_BLOCKED")));
        }
        if (primary.hasNonNull("paused")) {
            warnings.add(new ClusterWarning(
                    "automatic failover " + describePause(primary.path("paused")),
                    "Run `holdfast resume " + text(cluster, "id") + "` when the reason no longer applies.",
                    Optional.empty()));
        }
        if (primary.hasNonNull("scheduled")) {
            warnings.add(new ClusterWarning(text(primary, "scheduled/by") + " has scheduled a switchover for "
                    + text(primary, "scheduled/at")));
        }
        if (primary.hasNonNull("servedBy")) {
            warnings.add(new ClusterWarning("it rejects writes, and its listeners lead to cluster "
                    + text(primary, "servedBy") + " since an upgrade"));
        }
        for (JsonNode hold : primary.path("holds")) {
            // The warning about the listeners has said that already.
            if (!text(hold, "type").equals("WRITES_FENCED") || !primary.hasNonNull("servedBy")) {
                describeHold(hold).ifPresent(warnings::add);
            }
        }
        primary.path("durabilityRisks")
                .forEach(risk -> warnings.add(new ClusterWarning("durability is at risk: " + risk.asString())));
        if (cluster.path("panic").asBoolean(false)) {
            warnings.add(new ClusterWarning(
                    "too few nodes are available, so the gateway routes to all of them (panic mode)"));
        } else if (cluster.path("down").asBoolean(false)) {
            warnings.add(
                    new ClusterWarning("no node is serving, so its requests fail", "", Optional.of("CLUSTER_DOWN")));
        }
        if (cluster.at("/spares/shortfall").asInt(0) > 0) {
            warnings.add(new ClusterWarning("serving nodes are short by " + text(cluster, "spares/shortfall")));
        }
        if (cluster.hasNonNull("lostDependency")) {
            warnings.add(new ClusterWarning("its dependency " + text(cluster, "lostDependency") + " is down"));
        }
        return warnings;
    }

    /** Returns empty for a hold that restricts nothing. */
    private static Optional<ClusterWarning> describeHold(JsonNode hold) {
        return Optional.ofNullable(HOLD_EFFECTS.get(text(hold, "type")))
                .map(effect -> new ClusterWarning(
                        effect + ": " + text(hold, "reason"),
                        "See `holdfast describe operation " + text(hold, "operation") + "`.",
                        Optional.empty(),
                        text(hold, "type").equals("WRITES_PAUSED")));
    }

    static String describePause(JsonNode pause) {
        return "was paused by " + text(pause, "by") + ": " + text(pause, "reason");
    }

    @Override
    public String toString() {
        return "Warning: " + summary + (remedy.isEmpty() ? "" : "\n  " + remedy);
    }
}
