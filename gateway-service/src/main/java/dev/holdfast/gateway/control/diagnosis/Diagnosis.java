package dev.holdfast.gateway.control.diagnosis;

import static dev.holdfast.gateway.control.diagnosis.Finding.FindingSeverity.CRITICAL;
import static dev.holdfast.gateway.control.diagnosis.Finding.FindingSeverity.UNKNOWN;
import static dev.holdfast.gateway.control.diagnosis.Finding.FindingSeverity.WARNING;
import static dev.holdfast.gateway.control.diagnosis.Reports.text;

import dev.holdfast.gateway.control.status.StatusView;
import dev.holdfast.gateway.control.status.StatusView.ClusterStatus;
import dev.holdfast.model.alert.AlertType;
import dev.holdfast.model.health.HealthStatus;
import dev.holdfast.model.replication.FailoverPhase;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * All current risks, with one finding for each cause.
 *
 * @param items findings, the worst first. Within a severity, faults of single components precede their effects.
 */
record Diagnosis(List<Finding> items) {

    /** Readiness conditions that the agents' findings or the cluster's warnings already state. */
    private static final Set<String> STATED_ELSEWHERE = Set.of("PRIMARY_UNAVAILABLE", "PAUSED");

    /** The states of an endpoint provider that need no action. */
    private static final Set<String> PUBLISHED = Set.of("IN_EFFECT", "RETAINED");

    /** How many unhealthy nodes a finding names. It counts the rest. */
    private static final int NODES_NAMED = 10;

    static Diagnosis of(StatusView status, Reports reports) {
        List<Finding> findings = new ArrayList<>(ofControlPlane(status));
        status.clusters().forEach(cluster -> findings.addAll(ofAgents(cluster, reports)));
        Set<String> diagnosed = findings.stream().map(Finding::subject).collect(Collectors.toSet());
        List<JsonNode> risks = reports.get(Reports.RISKS)
                .path("items")
                .valueStream()
                .filter(risk -> !diagnosed.contains(subjectOf(risk)) || isCritical(risk))
                .toList();
        findings.addAll(ofRisks(risks));
        Map<String, List<JsonNode>> risksByCluster =
                risks.stream().collect(Collectors.groupingBy(risk -> text(risk, "labels/cluster")));
        for (ClusterStatus cluster : status.clusters()) {
            List<JsonNode> ownRisks = risksByCluster.getOrDefault(cluster.id().value(), List.of());
            Stream.concat(ofReadiness(cluster, reports), ofWarnings(cluster, ownRisks))
                    .filter(finding -> !diagnosed.contains(finding.subject()))
                    .filter(finding -> findings.stream().noneMatch(known -> states(known, finding, cluster)))
                    .forEach(findings::add);
            findings.addAll(ofPublication(cluster, reports));
        }
        findings.addAll(SinglePoints.allOf(reports));
        if (status.storeReachable()) {
            findings.addAll(ofFailures(reports.failures()));
        }
        findings.sort(Comparator.comparing(Finding::severity));
        return new Diagnosis(findings);
    }

    /** Two clusters can have the same risk in the same words. */
    private static boolean states(Finding known, Finding finding, ClusterStatus cluster) {
        return known.summary().contains(finding.summary())
                && (known.subject().equals(finding.subject()) || known.subject().equals("cluster " + cluster.id()));
    }

    private static List<Finding> ofControlPlane(StatusView status) {
        List<Finding> findings = new ArrayList<>();
        if (!status.storeReachable()) {
            findings.add(new Finding(
                    CRITICAL,
                    "store",
                    "The store or the control services are down. Traffic still flows, but nothing fails over, and other"
                            + " risks cannot be checked.",
                    "Check the store's PostgreSQL server, and then the control services.",
                    Optional.of("/" + AlertType.STORE_UNAVAILABLE.runbookPath())));
        }
        status.observersSilentSince()
                .ifPresent(since -> findings.add(new Finding(
                        CRITICAL,
                        "health-service",
                        "No observer has run since " + since + ".",
                        "Start health-service.")));
        status.globalPause()
                .ifPresent(pause -> findings.add(new Finding(
                        WARNING,
                        "all clusters",
                        pause.by() + " has paused automatic failover: " + pause.reason(),
                        "Run `holdfast resume --all` when the reason no longer applies.")));
        return findings;
    }

    /** Returns one finding for each service, because its requests usually fail for the same reason. */
    private static List<Finding> ofFailures(List<Reports.Failure> failures) {
        return failures.stream()
                .collect(Collectors.groupingBy(Reports.Failure::service, LinkedHashMap::new, Collectors.toList()))
                .values()
                .stream()
                .map(group -> new Finding(
                        UNKNOWN,
                        group.getFirst().service().service(),
                        "Cannot check %s%s: %s"
                                .formatted(
                                        group.getFirst().path(),
                                        group.size() > 1 ? " and " + (group.size() - 1) + " more" : "",
                                        group.getFirst().reason()),
                        "Run `holdfast version` to see which processes are running."))
                .toList();
    }

    private static List<JsonNode> faultyAgents(ClusterStatus cluster, Reports reports) {
        return reports.get(Reports.replication(cluster.id()))
                .path("agents")
                .valueStream()
                .filter(agent -> agent.hasNonNull("finding"))
                .toList();
    }

    /** A node's fault is critical while its cluster is not steady, because it is then a likely cause. */
    private static List<Finding> ofAgents(ClusterStatus cluster, Reports reports) {
        List<JsonNode> faulty = faultyAgents(cluster, reports);
        boolean critical = faulty.size() * 2 > cluster.nodes()
                || cluster.primary()
                        .filter(primary -> primary.phase() != FailoverPhase.STEADY)
                        .isPresent();
        return faulty.stream()
                .map(agent -> new Finding(
                        critical ? CRITICAL : WARNING,
                        "node " + text(agent, "node"),
                        text(agent, "finding").replaceFirst("\\.?$", ".")
                                + describeHealth(cluster, text(agent, "node")),
                        text(agent, "remedy")))
                .toList();
    }

    private static String describeHealth(ClusterStatus cluster, String node) {
        return cluster.members().stream()
                .filter(member -> member.id().value().equals(node))
                .map(member -> member.health() == HealthStatus.HEALTHY
                        ? " The server passes its health checks."
                        : " The server is " + member.health()
                                + member.reason().map(reason -> ": " + reason).orElse("") + ".")
                .collect(Collectors.joining());
    }

    /** The unhealthy nodes of a cluster become one finding, or a part of the finding that the cluster is down. */
    private static List<Finding> ofRisks(List<JsonNode> risks) {
        Map<String, List<JsonNode>> unhealthy = byCluster(risks, AlertType.NODE_DOWN);
        Map<String, List<JsonNode>> outages = byCluster(risks, AlertType.CLUSTER_DOWN);
        List<Finding> findings = new ArrayList<>();
        for (JsonNode risk : risks) {
            String cluster = text(risk, "labels/cluster");
            List<JsonNode> nodes = unhealthy.getOrDefault(cluster, List.of());
            if (!nodes.isEmpty()
                    && risk.equals(outages.getOrDefault(cluster, nodes).getFirst())) {
                // The summary of an outage has the reasons already.
                String names = outages.containsKey(cluster)
                        ? listNodes("Unhealthy", nodes)
                        : listNodes("Also unhealthy", nodes.subList(1, nodes.size()));
                Finding finding = ofRisk(risk);
                findings.add(finding.withSummary(finding.summary() + names));
            } else if (!hasRule(risk, AlertType.NODE_DOWN)) {
                findings.add(ofRisk(risk));
            }
        }
        return findings;
    }

    private static String listNodes(String title, List<JsonNode> nodes) {
        String end = nodes.size() > NODES_NAMED ? " and " + (nodes.size() - NODES_NAMED) + " more." : ".";
        return nodes.isEmpty()
                ? ""
                : nodes.stream()
                        .limit(NODES_NAMED)
                        .map(node -> text(node, "labels/node"))
                        .collect(Collectors.joining(", ", " " + title + ": ", end));
    }

    private static Map<String, List<JsonNode>> byCluster(List<JsonNode> risks, AlertType rule) {
        return risks.stream()
                .filter(risk -> hasRule(risk, rule))
                .collect(Collectors.groupingBy(risk -> text(risk, "labels/cluster")));
    }

    private static boolean hasRule(JsonNode risk, AlertType rule) {
        return risk.path("rule").asString("").equals(rule.name());
    }

    private static Finding ofRisk(JsonNode risk) {
        String command = text(risk, "nextCommand");
        return new Finding(
                isCritical(risk) ? CRITICAL : WARNING,
                subjectOf(risk),
                text(risk, "summary"),
                command.isEmpty() || command.startsWith("holdfast doctor") ? "" : "Run `" + command + "`.",
                Optional.of(text(risk, "runbookUrl")).filter(url -> !url.isEmpty()));
    }

    private static boolean isCritical(JsonNode risk) {
        return text(risk, "severity").equals("CRITICAL");
    }

    private static String subjectOf(JsonNode risk) {
        return Stream.of("node", "cluster", "component", "plan", "region")
                .filter(label -> risk.path("labels").has(label))
                .map(label -> label + " " + text(risk, "labels/" + label))
                .findFirst()
                .orElse("installation");
    }

    private static Stream<Finding> ofReadiness(ClusterStatus cluster, Reports reports) {
        boolean hasFaultyNode = !faultyAgents(cluster, reports).isEmpty();
        return reports.get(Reports.readiness(cluster.id()))
                .path("conditions")
                .valueStream()
                .filter(condition -> !STATED_ELSEWHERE.contains(text(condition, "type")))
                .filter(condition -> !hasFaultyNode || !text(condition, "type").equals("TOO_FEW_STANDBYS"))
                .map(condition -> new Finding(
                        WARNING,
                        condition.hasNonNull("node") ? "node " + text(condition, "node") : "cluster " + cluster.id(),
                        text(condition, "reason"),
                        text(condition, "remedy")));
    }

    private static List<Finding> ofPublication(ClusterStatus cluster, Reports reports) {
        return reports.get(Reports.publication(cluster.id()))
                .path("providers")
                .valueStream()
                .filter(provider -> !PUBLISHED.contains(text(provider, "state")))
                .map(provider -> new Finding(
                        WARNING,
                        "cluster " + cluster.id(),
                        provider.hasNonNull("error")
                                ? "Cannot publish its endpoints to " + text(provider, "name") + ": "
                                        + text(provider, "error")
                                : "Its endpoints in " + text(provider, "name") + " are out of date.",
                        "Until that is repaired, connect through a gateway.",
                        Optional.of("/runbooks/publication-behind.md")))
                .toList();
    }

    /** Omits the warnings that one of the cluster's risks already states. */
    private static Stream<Finding> ofWarnings(ClusterStatus cluster, List<JsonNode> risks) {
        return cluster.warnings().stream()
                .filter(warning ->
                        warning.rule().stream().noneMatch(rule -> risks.stream().anyMatch(risk -> hasRule(risk, rule))))
                .map(warning -> new Finding(
                        warning.critical() ? CRITICAL : WARNING,
                        "cluster " + cluster.id(),
                        warning.summary(),
                        warning.remedy()));
    }
}
