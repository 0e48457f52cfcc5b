package dev.holdfast.model.state;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.api.json.HoldfastJson;
import dev.holdfast.model.check.HealthCheck;
import dev.holdfast.model.health.HealthStatus;
import dev.holdfast.model.health.NodeHealth;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.id.RegionId;
import dev.holdfast.model.id.Revision;
import dev.holdfast.model.id.ZoneId;
import dev.holdfast.model.network.Endpoint;
import dev.holdfast.model.replication.ClusterPrimary;
import dev.holdfast.model.replication.FailoverPhase;
import dev.holdfast.model.replication.PrimaryRecord;
import dev.holdfast.model.replication.SyncQuorum;
import dev.holdfast.model.topology.AdminState;
import dev.holdfast.model.topology.Cluster;
import dev.holdfast.model.topology.ClusterSpec;
import dev.holdfast.model.topology.FailoverTraits;
import dev.holdfast.model.topology.HttpClusterSpec;
import dev.holdfast.model.topology.Node;
import dev.holdfast.model.topology.PostgresClusterSpec;
import dev.holdfast.testing.Generator;
import dev.holdfast.testing.SeededTest;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.json.JsonMapper;

class ClusterStateTest {

    private static final ClusterSpec WEBHOOK = HoldfastJson.yamlMapper()
            .readValue("{type: WEBHOOK, webhook: {promote: 'http://h/promote'}}", ClusterSpec.class);

    private static final JsonMapper JSON = HoldfastJson.jsonMapper();

    private static final ClusterId ORDERS = new ClusterId("orders");

    private static final RegionId EU = new RegionId("eu");

    /**
     * Each letter is a node: h healthy, u unhealthy, ? no verdict, m healthy and in maintenance. Uppercase nodes are in
     * region us, the others in eu.
     */
    private static ClusterState.ClusterSnapshot orders(String nodes, List<ClusterId> dependsOn) {
        List<Node> members = new ArrayList<>();
        List<NodeHealth> verdicts = new ArrayList<>();
        for (int i = 0; i < nodes.length(); i++) {
            NodeId id = new NodeId("orders-" + i);
            char letter = Character.toLowerCase(nodes.charAt(i));
            members.add(new Node(
                    id,
                    ORDERS,
                    Character.isUpperCase(nodes.charAt(i)) ? new RegionId("us") : EU,
                    new ZoneId("a"),
                    new Endpoint("10.0.0.1", 80 + i),
                    1,
                    FailoverTraits.DEFAULT,
                    Map.of(),
                    letter == 'm' ? AdminState.MAINTENANCE : AdminState.ENABLED,
                    Optional.of(0L),
                    Revision.NONE));
            if (letter != '?') {
                HealthStatus status = letter == 'u' ? HealthStatus.UNHEALTHY : HealthStatus.HEALTHY;
                verdicts.add(new NodeHealth(
                        id, status, Optional.of(status), 0, Instant.EPOCH, "seen", Revision.NONE, false));
            }
        }
        String json = JSON.writeValueAsString(Map.of("dependsOn", dependsOn));
        ClusterSpec settings = HttpClusterSpec.DEFAULT
                .with()
                .check(JSON.readValue(json, HealthCheck.class))
                .build();
        return ClusterState.ClusterSnapshot.of(
                new Cluster(ORDERS, settings, Revision.NONE), members, verdicts, Optional.empty());
    }

    private static boolean isUnavailable(String nodes) {
        return orders(nodes, List.of()).unavailable();
    }

    @Test
    void clusterIsUnavailableWhenAllNodesAreOutOfService() {
        assertThat(isUnavailable("uuu")).isTrue();
        assertThat(isUnavailable("um")).isTrue();
        assertThat(isUnavailable("uuh")).isFalse();
        assertThat(isUnavailable("uu?")).isFalse();
        assertThat(isUnavailable("")).isFalse();
    }

    @Test
    void nodesInDisabledRegionAreUnavailableExceptPostgresPrimary() {
        assertThat(orders("hhUU", List.of()).withDisabledRegions(Set.of(EU)).unavailable())
                .isTrue();
        assertThat(orders("hhUH", List.of()).withDisabledRegions(Set.of(EU)).unavailable())
                .isFalse();
        assertThat(withPrimary("hH", FailoverPhase.STEADY, WEBHOOK)
                        .withDisabledRegions(Set.of(EU))
                        .unavailable())
                .isTrue();
        assertThat(withPrimary("hH", FailoverPhase.STEADY, PostgresClusterSpec.DEFAULT)
                        .withDisabledRegions(Set.of(EU))
                        .unavailable())
                .isFalse();
    }

    @Test
    void clusterWithoutPrimaryIsUnavailableRegardlessOfStandbys() {
        assertThat(withPrimary("hhh", FailoverPhase.STEADY)).isFalse();
        assertThat(withPrimary("huu", FailoverPhase.STEADY)).isFalse();
        assertThat(withPrimary("uhh", FailoverPhase.STEADY)).isTrue();
        assertThat(withPrimary("hhh", FailoverPhase.PROMOTING)).isTrue();
        assertThat(withPrimary("huh", FailoverPhase.RECOVERING)).isFalse();
    }

    private static boolean withPrimary(String nodes, FailoverPhase phase) {
        return withPrimary(nodes, phase, WEBHOOK).unavailable();
    }

    private static ClusterState.ClusterSnapshot withPrimary(String nodes, FailoverPhase phase, ClusterSpec spec) {
        ClusterState.ClusterSnapshot clusterSnapshot = orders(nodes, List.of());
        PrimaryRecord record = PrimaryRecord.initial(new NodeId("orders-0"), 1, SyncQuorum.NONE, Instant.EPOCH)
                .transitionTo(phase, Instant.EPOCH, Optional.empty());
        return new ClusterState.ClusterSnapshot(
                new Cluster(ORDERS, spec, Revision.NONE),
                clusterSnapshot.nodes(),
                clusterSnapshot.health(),
                Optional.of(new ClusterPrimary(ORDERS, record, Optional.empty(), Revision.NONE)));
    }

    /** Each number encodes a dependency between two of eight clusters, from its first octal digit to its second. */
    @SeededTest(seeds = 500)
    void findsUnavailableTransitiveAndCyclicDependencies(Generator random) {
        List<Integer> edges = random.listOf(0, 14, () -> random.between(0, 63));
        int lost = random.between(0, 255);
        boolean[][] needs = new boolean[8][8];
        edges.forEach(edge -> needs[edge / 8][edge % 8] = true);
        Map<ClusterId, ClusterState.ClusterSnapshot> clusters = new HashMap<>();
        for (int i = 0; i < 8; i++) {
            List<ClusterId> dependsOn = new ArrayList<>();
            for (int j = 0; j < 8; j++) {
                if (needs[i][j]) {
                    dependsOn.add(id(j));
                }
            }
            clusters.put(id(i), orders((lost >> i & 1) == 1 ? "u" : "h", dependsOn));
        }
        ClusterState state = new ClusterState(Revision.NONE, List.of(), clusters);

        for (int through = 0; through < 8; through++) {
            for (int from = 0; from < 8; from++) {
                for (int to = 0; to < 8; to++) {
                    needs[from][to] |= needs[from][through] && needs[through][to];
                }
            }
        }
        for (int i = 0; i < 8; i++) {
            boolean lacks = false;
            for (int j = 0; j < 8; j++) {
                lacks |= i != j && needs[i][j] && (lost >> j & 1) == 1;
            }
            Optional<ClusterId> found = state.unavailableDependencyOf(id(i));
            assertThat(found.isPresent()).isEqualTo(lacks);
            int from = i;
            assertThat(found.stream().map(ClusterId::value).map(name -> Integer.parseInt(name.substring(1))))
                    .allMatch(to -> needs[from][to] && (lost >> to & 1) == 1);
        }
        assertThat(state.unavailableDependencyOf(new ClusterId("gone"))).isEmpty();
    }

    private static ClusterId id(int number) {
        return new ClusterId("c" + number);
    }
}
