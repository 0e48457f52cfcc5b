package dev.holdfast.gateway.control.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.api.json.HoldfastJson;
import dev.holdfast.gateway.control.apiproxy.UpstreamService;
import dev.holdfast.gateway.control.status.StatusView;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

class DiagnosisTest {

    private final Map<String, JsonNode> documents = new HashMap<>();
    private final List<Reports.Failure> failures = new ArrayList<>();

    @Test
    void listsTheFaultyAgentBeforeItsEffects() {
        report(
                "clusters/db/replication",
                "{'agents': [{'node': 'db-3', 'finding': 'Frozen', 'remedy': 'Resume it.'}]}");
        report("clusters/db/readiness", "{'conditions': [{'type': 'TOO_FEW_STANDBYS', 'reason': 'Too few'}]}");
        reportRisks(
                risk("DRILL_OBJECTIVE_MISSED", "WARNING", "'plan': 'p'", "Missed."),
                risk("AGENT_UNREACHABLE", "WARNING", "'cluster': 'db', 'node': 'db-3'", "Unreachable."),
                risk("FAILOVER_BLOCKED", "CRITICAL", "'cluster': 'db'", "Blocked."));
        String warning = "{'summary': 'blocked', 'remedy': '', 'rule': 'FAILOVER_BLOCKED', 'critical': true}";

        assertThat(diagnose(true, cluster("db", warning)))
                .containsExactly(
                        "CRITICAL node db-3: Frozen.", "CRITICAL cluster db: Blocked.", "WARNING plan p: Missed.");
    }

    @Test
    void mergesTheUnhealthyNodesOfACluster() {
        List<String> risks = new ArrayList<>(List.of(risk("CLUSTER_DOWN", "CRITICAL", "'cluster': 'a'", "Down.")));
        Map.of("a", 13, "b", 2, "c", 1)
                .forEach((cluster, count) -> IntStream.rangeClosed(1, count)
                        .mapToObj(number -> "'cluster': '%s', 'node': '%1$s%d'".formatted(cluster, number))
                        .forEach(labels -> risks.add(risk("NODE_DOWN", "WARNING", labels, "Refused."))));
        reportRisks(risks.toArray(String[]::new));

        assertThat(diagnose(true, ""))
                .containsExactlyInAnyOrder(
                        "CRITICAL cluster a: Down. Unhealthy: a1, a2, a3, a4, a5, a6, a7, a8, a9, a10 and 3 more.",
                        "WARNING node b1: Refused. Also unhealthy: b2.",
                        "WARNING node c1: Refused.");
    }

    @Test
    void listsTheSameWarningForEachCluster() {
        String warning = "{'summary': 'paused', 'remedy': '', 'critical': false}";

        assertThat(diagnose(true, cluster("a", warning) + "," + cluster("b", warning)))
                .containsExactly("WARNING cluster a: paused", "WARNING cluster b: paused");
    }

    @Test
    void reportsEndpointsThatAreNotPublished() {
        report("clusters/db/publication", """
                {'providers': [{'name': 'a', 'state': 'IN_EFFECT'}, {'name': 'b', 'state': 'RETAINED'},
                 {'name': 'c', 'state': 'BEHIND'}, {'name': 'd', 'state': 'UNREACHABLE', 'error': 'refused'}]}""");

        assertThat(diagnose(true, cluster("db", "")))
                .containsExactly(
                        "WARNING cluster db: Its endpoints in c are out of date.",
                        "WARNING cluster db: Cannot publish its endpoints to d: refused");
    }

    @Test
    void reportsWhatCouldNotBeCheckedOnceForEachCause() {
        failures.add(new Reports.Failure(UpstreamService.FAILOVER, "store", "No replica responds."));
        failures.add(new Reports.Failure(UpstreamService.FAILOVER, "clusters/db/readiness", "No replica responds."));

        assertThat(diagnose(true, ""))
                .containsExactly("UNKNOWN failover-service: Cannot check store and 1 more: No replica responds.");
        assertThat(diagnose(false, "")).singleElement().asString().startsWith("CRITICAL store");
    }

    @Test
    void namesEachSinglePointOfFailure() {
        report("store", "{'managed': false}");
        reportMachines(Map.of("gateway", "ab", "failover", "aa", "health", "ab", "region", "ab"));
        assertThat(diagnose(true, ""))
                .extracting(finding -> finding.split(",", -1)[0])
                .containsExactly(
                        "WARNING failover-service: Single point of failure: it runs on one machine",
                        "WARNING health-service: Single point of failure: it runs on two machines",
                        "NOTE store: Single point of failure");

        reportMachines(Map.of("gateway", "a", "failover", "aa", "health", "a", "region", "a"));
        assertThat(diagnose(true, ""))
                .containsExactly("NOTE installation: Single point of failure: all services run on one machine.");
    }

    /** @param machines for each service, one letter for the machine of each replica */
    private void reportMachines(Map<String, String> machines) {
        report(
                "processes",
                machines.entrySet().stream()
                        .flatMap(service -> service.getValue()
                                .chars()
                                .mapToObj(host -> "{'component': '%s-service', 'id': '%c-%s', 'state': 'RUNNING'}"
                                        .formatted(service.getKey(), host, UUID.randomUUID())))
                        .collect(Collectors.joining(",", "{'processes': [", "]}")));
    }

    private static String cluster(String id, String warning) {
        return """
                {'id': '%s', 'nodes': 1, 'healthy': 1, 'takingTraffic': 1, 'down': false, 'panic': false, 'labels': {},
                 'members': [], 'warnings': [%s]}""".formatted(id, warning);
    }

    private static String risk(String rule, String severity, String labels, String summary) {
        return "{'rule': '%s', 'severity': '%s', 'labels': {%s}, 'summary': '%s'}"
                .formatted(rule, severity, labels, summary);
    }

    private void reportRisks(String... risks) {
        report("risks", "{'items': [" + String.join(",", risks) + "]}");
    }

    private void report(String path, String json) {
        documents.put(path, HoldfastJson.tolerantMapper().readTree(json.replace('\'', '"')));
    }

    private List<String> diagnose(boolean storeReachable, String clusters) {
        String json = "{'tableRevision': 1, 'storeReachable': %s, 'regions': [], 'clusters': [%s]}"
                .formatted(storeReachable, clusters);
        StatusView status = HoldfastJson.tolerantMapper().readValue(json.replace('\'', '"'), StatusView.class);
        return Diagnosis.of(status, new Reports(documents, failures)).items().stream()
                .map(finding -> finding.severity() + " " + finding.subject() + ": " + finding.summary())
                .toList();
    }
}
