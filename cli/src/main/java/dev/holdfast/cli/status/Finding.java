package dev.holdfast.cli.status;

import static dev.holdfast.cli.output.Json.text;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * One line of {@code doctor}.
 *
 * @param subject the component at fault, such as {@code node db-1}
 * @param next the safest next step; may be empty
 */
record Finding(Severity severity, String subject, String summary, String next) {

    /** In the order in which findings are listed. */
    enum Severity {
        CRITICAL,
        UNKNOWN,
        WARNING
    }

    /** Readiness conditions that the agents' findings or the cluster's warnings already state. */
    private static final Set<String> STATED_ELSEWHERE = Set.of("PRIMARY_UNAVAILABLE", "PAUSED");

    /** The start of each warning of {@code status} that an alert rule also reports. */
    private static final Map<String, String> WARNINGS_BY_RULE =
            Map.of("FAILOVER_BLOCKED", "failover is blocked", "CLUSTER_DOWN", "no node is serving");

    /**
     * Returns the findings in a status with its details, the worst first. Within a severity, faults of single components
     * precede their effects.
     *
     * @param failures the error for each detail that could not be loaded
     */
    static List<Finding> allOf(JsonNode status, Map<String, String> failures) {
        List<Finding> findings = new ArrayList<>();
        if (!status.path("storeReachable").asBoolean(true)) {
            findings.add(new Finding(
                    Severity.CRITICAL,
                    "store",
                    "The gateway gets no state from the control services. They or the store are down; traffic still flows, but nothing fails over.",
                    "Check the store's PostgreSQL server, and then the control services."));
        }
        if (status.hasNonNull("observersSilentSince")) {
            findings.add(new Finding(
                    Severity.CRITICAL,
                    "health-service",
                    "No observer has run since " + text(status, "observersSilentSince") + ".",
                    "Start health-service."));
        }
        status.path("clusters").forEach(cluster -> findings.addAll(ofAgents(cluster)));
        Set<String> diagnosed = findings.stream().map(Finding::subject).collect(Collectors.toSet());
        status.at("/risks/items")
                .valueStream()
                .map(Finding::ofRisk)
                .filter(risk -> !diagnosed.contains(risk.subject()) || risk.severity() == Severity.CRITICAL)
                .forEach(findings::add);
        status.path("clusters")
                .forEach(cluster -> ofCluster(cluster, status.at("/risks/items"))
                        .filter(finding -> !diagnosed.contains(finding.subject()))
                        .filter(finding -> findings.stream()
                                .noneMatch(known -> known.summary().contains(finding.summary())))
                        .forEach(findings::add));
        if (status.hasNonNull("globalPause")) {
            findings.add(new Finding(
                    Severity.WARNING,
                    "all clusters",
                    text(status, "globalPause/by") + " has paused automatic failover: "
                            + text(status, "globalPause/reason"),
                    "POST /api/v1/failovers/resume"));
        }
        failures.forEach((name, error) -> findings.add(new Finding(
                Severity.UNKNOWN,
                error.contains("state store") ? "store" : name.equals("risks") ? "health-service" : "failover-service",
                "Cannot check " + name + ": " + error.lines().findFirst().orElse(""),
                error.contains("state store") ? "" : "holdfast version")));
        findings.sort(Comparator.comparing(Finding::severity));
        return findings;
    }

    /** A node's fault is critical while its cluster is not steady, because it is then a likely cause. */
    private static List<Finding> ofAgents(JsonNode cluster) {
        List<JsonNode> faulty = cluster.at("/replication/agents")
                .valueStream()
                .filter(agent -> agent.hasNonNull("finding"))
                .toList();
        boolean critical = !text(cluster, "primary/phase").equals("STEADY")
                || faulty.size() * 2 > cluster.path("nodes").asInt(0);
        return faulty.stream()
                .map(agent -> new Finding(
                        critical ? Severity.CRITICAL : Severity.WARNING,
                        "node " + text(agent, "node"),
                        text(agent, "finding") + "." + describeHealth(cluster, text(agent, "node")),
                        text(agent, "remedy")))
                .toList();
    }

    private static String describeHealth(JsonNode cluster, String node) {
        return cluster.path("members")
                .valueStream()
                .filter(member -> text(member, "id").equals(node))
                .map(member -> text(member, "health").equals("HEALTHY")
                        ? " The server passes its health checks."
                        : " The server is " + text(member, "health") + ": " + text(member, "reason") + ".")
                .collect(Collectors.joining());
    }

    private static Finding ofRisk(JsonNode risk) {
        String subject = Stream.of("node", "component", "cluster", "plan", "region")
                .filter(label -> risk.path("labels").has(label))
                .map(label -> label + " " + text(risk, "labels/" + label))
                .findFirst()
                .orElse("installation");
        String command = text(risk, "nextCommand");
        return new Finding(
                text(risk, "severity").equals("CRITICAL") ? Severity.CRITICAL : Severity.WARNING,
                subject,
                text(risk, "summary"),
                (command.startsWith("holdfast doctor") ? "" : command + ", and ") + "see " + text(risk, "runbookUrl"));
    }

    private static Stream<Finding> ofCluster(JsonNode cluster, JsonNode risks) {
        List<String> statedByRisks = risks.valueStream()
                .filter(risk -> text(risk, "labels/cluster").equals(text(cluster, "id")))
                .flatMap(risk -> Stream.ofNullable(WARNINGS_BY_RULE.get(text(risk, "rule"))))
                .toList();
        boolean hasFaultyNode = !ofAgents(cluster).isEmpty();
        String subject = "cluster " + text(cluster, "id");
        return Stream.concat(
                cluster.at("/readiness/conditions")
                        .valueStream()
                        .filter(condition -> !STATED_ELSEWHERE.contains(text(condition, "type")))
                        .filter(condition ->
                                !hasFaultyNode || !text(condition, "type").equals("TOO_FEW_STANDBYS"))
                        .map(condition -> new Finding(
                                Severity.WARNING,
                                condition.hasNonNull("node") ? "node " + text(condition, "node") : subject,
                                text(condition, "reason"),
                                text(condition, "remedy"))),
                StatusReport.warnings(cluster).stream()
                        .filter(warning -> statedByRisks.stream().noneMatch(warning::startsWith))
                        .map(warning -> warning.split("\n *", 2))
                        .map(parts ->
                                new Finding(Severity.WARNING, subject, parts[0], parts.length > 1 ? parts[1] : "")));
    }

    @Override
    public String toString() {
        return "%-8s  %s: %s".formatted(severity, subject, summary)
                + (next.isEmpty() ? "" : "\n          Next: " + next);
    }
}
