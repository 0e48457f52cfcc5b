package dev.holdfast.cli.status;

import static dev.holdfast.cli.output.Json.text;

import dev.holdfast.cli.output.Column;
import dev.holdfast.cli.output.Durations;
import dev.holdfast.cli.output.Table;
import dev.holdfast.cli.session.Converters;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.StringJoiner;
import tools.jackson.databind.JsonNode;

/** Renders the status: the regions, each cluster with its nodes and warnings, and the firing alerts. */
final class StatusReport {

    private static final long KIB = 1024;
    private static final int MAX_REASONS = 5;

    private StatusReport() {}

    static String render(JsonNode status) {
        StringJoiner sections = new StringJoiner("\n\n");
        if (!status.path("storeReachable").asBoolean(true)) {
            sections.add(
                    "Warning: the store is unreachable, so nothing fails over. This is the gateway's last known state.");
        }
        if (status.hasNonNull("observersSilentSince")) {
            sections.add("Warning: no observer has run since " + text(status, "observersSilentSince")
                    + ", so the health of nodes is unknown. Routing uses the last verdicts. Start health-service.");
        }
        if (!status.has("alerts")) {
            sections.add("Warning: health-service does not respond, so alerts are unknown and the health of nodes may"
                    + " be outdated.");
        }
        if (status.path("clusters").valueStream().anyMatch(cluster -> !cluster.has("warnings"))) {
            sections.add("Warning: the gateway is older than this command, so the warnings of clusters are missing.");
        }
        if (status.hasNonNull("globalPause")) {
            sections.add("Warning: automatic failover of all clusters was paused by " + text(status, "globalPause/by")
                    + ": " + text(status, "globalPause/reason"));
        }
        sections.add(status.path("regions").isEmpty() ? "No regions are declared." : regions(status.path("regions")));
        for (JsonNode cluster : status.path("clusters")) {
            StringJoiner lines = new StringJoiner("\n").add(heading(cluster));
            status.path("availability")
                    .valueStream()
                    .filter(item -> text(item, "cluster").equals(text(cluster, "id")))
                    .forEach(item -> lines.add(availability(item)));
            if (!cluster.path("members").isEmpty()) {
                lines.add(nodes(cluster));
            }
            cluster.path("members")
                    .valueStream()
                    .filter(node -> text(node, "health").equals("UNHEALTHY") && node.hasNonNull("reason"))
                    .limit(MAX_REASONS)
                    .forEach(node ->
                            lines.add("Warning: " + text(node, "id") + " is unhealthy: " + text(node, "reason")));
            cluster.at("/replication/agents")
                    .valueStream()
                    .filter(agent -> agent.hasNonNull("finding"))
                    .forEach(agent -> lines.add("Warning: " + text(agent, "finding") + "\n  " + text(agent, "remedy")));
            for (JsonNode warning : cluster.path("warnings")) {
                String remedy = text(warning, "remedy");
                lines.add("Warning: " + text(warning, "summary") + (remedy.isEmpty() ? "" : "\n  " + remedy));
            }
            sections.add(lines.toString());
        }
        if (status.has("alerts")) {
            sections.add(alerts(status.path("alerts")));
        }
        return sections.toString();
    }

    private static String alerts(JsonNode page) {
        if (page.path("items").isEmpty()) {
            return "No alerts are firing. `holdfast doctor` also lists the risks that have not raised one yet.";
        }
        return Table.of(Column.parse("ALERT=id severity rule startedAt summary"), page.path("items"))
                + (page.hasNonNull("next") ? "\nMore alerts are firing; see `holdfast get alerts`." : "");
    }

    private static String regions(JsonNode regions) {
        Table table = new Table(List.of("REGION", "ROUTING", "IN-ROTATION", "ZONES"));
        for (JsonNode region : regions) {
            int share = region.path("share").asInt(100);
            table.add(List.of(
                    text(region, "id"),
                    region.path("off").asBoolean(false) ? "OFF" : share == 100 ? "ON" : share + "%",
                    text(region, "takingTraffic") + "/" + text(region, "nodes"),
                    text(region, "zones")));
        }
        return table.toString();
    }

    private static String heading(JsonNode cluster) {
        String heading = "Cluster " + text(cluster, "id") + ": " + text(cluster, "healthy") + " of "
                + text(cluster, "nodes") + " nodes healthy";
        JsonNode primary = cluster.path("primary");
        return primary.isObject()
                ? heading + ", primary " + text(primary, "primary") + ", " + text(primary, "phase") + ", epoch "
                        + text(primary, "epoch")
                : heading;
    }

    private static String availability(JsonNode item) {
        String achieved = item.hasNonNull("availability")
                // Rounding up could show a missed target as met.
                ? BigDecimal.valueOf(item.path("availability").asDouble()).setScale(3, RoundingMode.FLOOR) + "% in "
                        + measuredPeriod(item)
                : "not measured yet";
        return "Availability: " + achieved
                + (item.hasNonNull("target") ? ", objective " + text(item, "target") + "%" : "")
                + (item.hasNonNull("errorBudgetRemaining")
                        ? ", " + errorBudget(item.path("errorBudgetRemaining").asDouble())
                        : "")
                + ", unobserved "
                + Durations.format(
                        Converters.parseDuration(item.path("unobserved").asString())
                                .truncatedTo(ChronoUnit.SECONDS));
    }

    /** A window includes the current day, so its measurements are complete once they span all the other days. */
    private static String measuredPeriod(JsonNode item) {
        Duration measured = Duration.between(Instant.parse(text(item, "from")), Instant.parse(text(item, "to")));
        int days = item.path("windowDays").asInt();
        return measured.toDays() < days - 1
                ? "the first " + Durations.format(measured.truncatedTo(ChronoUnit.SECONDS))
                : days + " days";
    }

    private static String errorBudget(double percentLeft) {
        return percentLeft < 0 ? "error budget exhausted" : (long) percentLeft + "% of the error budget left";
    }

    private static String nodes(JsonNode cluster) {
        boolean replicated = cluster.path("primary").has("guaranteed");
        List<String> headers =
                new ArrayList<>(List.of("NODE", "ROLE", "HEALTH", "STATE", "TRAFFIC", "REGION", "ZONE", "ADDRESS"));
        if (replicated) {
            headers.addAll(List.of("LAG", "AGENT"));
        }
        Table table = new Table(headers);
        for (JsonNode node : cluster.path("members")) {
            List<String> row = new ArrayList<>(List.of(
                    text(node, "id"),
                    text(node, "role"),
                    text(node, "health").equals("HEALTHY")
                                    && node.path("degraded").asBoolean(false)
                            ? "DEGRADED"
                            : text(node, "health"),
                    state(node),
                    node.path("takesTraffic").asBoolean(false) ? "yes" : "no",
                    text(node, "region"),
                    text(node, "zone"),
                    text(node, "address")));
            if (replicated) {
                row.add(text(node, "role").equals("PRIMARY") ? "" : lag(cluster, text(node, "id")));
                row.add(agent(cluster, text(node, "id")));
            }
            table.add(row);
        }
        return table.toString();
    }

    /** Omits the phase SERVING, which a node keeps while it is down. */
    private static String state(JsonNode node) {
        String adminState = text(node, "adminState");
        String phase = text(node, "phase");
        return adminState.equals("ENABLED") && !phase.equals("SERVING") ? phase : adminState;
    }

    private static String lag(JsonNode cluster, String node) {
        for (JsonNode standby : cluster.at("/replication/standbys")) {
            // Without a lag, an agent has not responded, so the standby may well be streaming.
            if (text(standby, "node").equals(node) && standby.hasNonNull("lagBytes")) {
                String lag = formatBytes(standby.path("lagBytes").asLong());
                return standby.path("streaming").asBoolean(false) ? lag : lag + ", not streaming";
            }
        }
        return "unknown";
    }

    private static String agent(JsonNode cluster, String node) {
        return cluster.at("/replication/agents")
                .valueStream()
                .filter(agent -> text(agent, "node").equals(node))
                .map(agent -> agent.path("reachable").asBoolean(false) ? "reachable" : "UNREACHABLE")
                .findFirst()
                .orElse("unknown");
    }

    private static String formatBytes(long bytes) {
        long amount = bytes;
        for (String unit : List.of("B", "KiB", "MiB")) {
            if (amount < 10 * KIB) {
                return amount + " " + unit;
            }
            amount /= KIB;
        }
        return amount + " GiB";
    }
}
