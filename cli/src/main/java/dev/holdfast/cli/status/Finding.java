package dev.holdfast.cli.status;

import static dev.holdfast.cli.output.Json.text;

import dev.holdfast.cli.exit.CommandException;
import dev.holdfast.cli.exit.ExitCode;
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
        WARNING,
        /** A risk only under conditions that Holdfast cannot check. */
        NOTE
    }

    /** Readiness conditions that the agents' findings or the cluster's warnings already state. */
    private static final Set<String> STATED_ELSEWHERE = Set.of("PRIMARY_UNAVAILABLE", "PAUSED");

    /** The details that {@link SinglePoints} reads, named after their paths in the API. */
    static final List<String> INSTALLATION_DETAILS = List.of("processes", "store");

    /**
     * Returns the findings in a status with its details, the worst first. Within a severity, faults of single components
     * precede their effects.
     *
     * @param failures the error for each detail that could not be loaded
     */
    static List<Finding> allOf(JsonNode status, Map<String, CommandException> failures) {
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
        JsonNode risks = status.at("/risks/items");
        risks.valueStream()
                .map(Finding::ofRisk)
                .filter(risk -> !diagnosed.contains(risk.subject()) || risk.severity() == Severity.CRITICAL)
                .forEach(findings::add);
        status.path("clusters")
                .valueStream()
                .flatMap(cluster -> ofCluster(cluster, risks))
                .filter(finding -> !diagnosed.contains(finding.subject()))
                .filter(finding ->
                        findings.stream().noneMatch(known -> known.summary().contains(finding.summary())))
                .forEach(findings::add);
        if (status.hasNonNull("globalPause")) {
            findings.add(new Finding(
                    Severity.WARNING,
                    "all clusters",
                    text(status, "globalPause/by") + " has paused automatic failover: "
                            + text(status, "globalPause/reason"),
                    "holdfast resume --all"));
        }
        findings.addAll(SinglePoints.allOf(status));
        failures.forEach((name, failure) -> {
            // A team's token cannot read the installation's own state.
            if (failure.exitCode() != ExitCode.DENIED || !INSTALLATION_DETAILS.contains(name)) {
                findings.add(ofFailure(name, failure));
            }
        });
        findings.sort(Comparator.comparing(Finding::severity));
        return findings;
    }

    private static Finding ofFailure(String name, CommandException failure) {
        String summary = "Cannot check " + name + ": "
                + failure.getMessage().lines().findFirst().orElse("");
        return failure.problemCode().equals("store-unavailable")
                ? new Finding(Severity.UNKNOWN, "store", summary, "")
                : new Finding(
                        Severity.UNKNOWN,
                        switch (name) {
                            case "risks" -> "health-service";
                            case "processes" -> "region-service";
                            default -> "failover-service";
                        },
                        summary,
                        "holdfast version");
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
        Set<String> breachedRules = risks.valueStream()
                .filter(risk -> text(risk, "labels/cluster").equals(text(cluster, "id")))
                .map(risk -> text(risk, "rule"))
                .collect(Collectors.toSet());
        boolean hasFaultyNode =
                cluster.at("/replication/agents").valueStream().anyMatch(agent -> agent.hasNonNull("finding"));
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
                ClusterWarning.allOf(cluster).stream()
                        .filter(warning ->
                                warning.rule().filter(breachedRules::contains).isEmpty())
                        .map(warning -> new Finding(
                                warning.critical() ? Severity.CRITICAL : Severity.WARNING,
                                subject,
                                warning.summary(),
                                warning.remedy())));
    }

    @Override
    public String toString() {
        return "%-8s  %s: %s".formatted(severity, subject, summary)
                + (next.isEmpty() ? "" : "\n          Next: " + next);
    }
}
