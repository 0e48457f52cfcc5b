package dev.holdfast.failover.maintenance.decision;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.api.json.HoldfastJson;
import dev.holdfast.api.json.StoredFormat;
import dev.holdfast.api.problem.ProblemCode;
import dev.holdfast.model.health.HealthStatus;
import dev.holdfast.model.health.NodeHealth;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.id.RegionId;
import dev.holdfast.model.id.Revision;
import dev.holdfast.model.id.ZoneId;
import dev.holdfast.model.network.Endpoint;
import dev.holdfast.model.replication.ClusterPrimary;
import dev.holdfast.model.replication.Hold;
import dev.holdfast.model.replication.PrimaryRecord;
import dev.holdfast.model.replication.SyncQuorum;
import dev.holdfast.model.state.ClusterState;
import dev.holdfast.model.topology.AdminState;
import dev.holdfast.model.topology.Cluster;
import dev.holdfast.model.topology.ClusterSpec;
import dev.holdfast.model.topology.FailoverTraits;
import dev.holdfast.model.topology.HttpClusterSpec;
import dev.holdfast.model.topology.Node;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests operation planning for a PostgreSQL cluster whose primary is {@code pg-1}. */
class OperationPlanTest {

    private static final ClusterId ORDERS = new ClusterId("orders");
    private static final NodeId PRIMARY = new NodeId("pg-1");
    private static final NodeId STANDBY = new NodeId("pg-2");
    private static final NodeId THIRD = new NodeId("pg-3");

    private SyncQuorum guaranteed = new SyncQuorum(1, Set.of(STANDBY, THIRD));
    private List<Hold> holds = List.of();
    private boolean external;
    private RestartOptions parameters = new RestartOptions(Optional.empty(), Optional.empty());

    @ParameterizedTest
    @EnumSource(names = {"DRAIN", "MAINTENANCE"})
    void rejectsTakingPrimaryOutOfServiceEvenWhenForced(OperationType type) {
        for (boolean force : new boolean[] {false, true}) {
            assertThat(plan(type, Optional.of(PRIMARY), force))
                    .isInstanceOfSatisfying(OperationPlan.Rejected.class, rejected -> {
                        assertThat(rejected.code()).isEqualTo(ProblemCode.NODE_IS_PRIMARY);
                        assertThat(rejected.detail()).contains("switch over to another node first");
                    });
        }
        assertThat(plan(type, Optional.of(STANDBY), false)).isInstanceOf(OperationPlan.Ready.class);
    }

    @Test
    void drainsTheLastServingNodeOnlyIfGatewaysCanFallBackToASpare() {
        Cluster cluster = new Cluster(
                ORDERS, HoldfastJson.jsonMapper().readValue("{\"spares\": {}}", ClusterSpec.class), new Revision(1));
        List<Node> nodes = List.of(
                node(PRIMARY).withFailover(FailoverTraits.DEFAULT),
                node(STANDBY).withFailover(new FailoverTraits(Optional.empty(), 100, false, true, 0)));
        List<NodeHealth> health = nodes.stream().map(OperationPlanTest::healthy).toList();

        assertThat(plan(
                        OperationType.DRAIN,
                        Optional.of(PRIMARY),
                        false,
                        ClusterState.ClusterSnapshot.of(cluster, nodes, health, Optional.empty())))
                .isInstanceOf(OperationPlan.Ready.class);
        assertThat(plan(
                        OperationType.DRAIN,
                        Optional.of(PRIMARY),
                        false,
                        ClusterState.ClusterSnapshot.of(cluster, nodes, health.subList(0, 1), Optional.empty())))
                .isInstanceOf(OperationPlan.Rejected.class);
    }

    @Test
    void allowsEnablingPrimary() {
        assertThat(plan(OperationType.ENABLE, Optional.of(PRIMARY), false)).isInstanceOf(OperationPlan.Ready.class);
    }

    @Test
    void restartsStandbysFirstAndPrimaryAfterSwitchover() {
        assertThat(steps(restart(Optional.empty(), false)))
                .containsExactly(
                        "await-standbys pg-2",
                        "restart-server pg-2",
                        "await-replication pg-2",
                        "await-standbys pg-3",
                        "restart-server pg-3",
                        "await-replication pg-3",
                        "await-standbys pg-1",
                        "switch-over pg-1",
                        "restart-server pg-1",
                        "await-replication pg-1");
    }

    @Test
    void leavesOnlyTheRestartItselfToTheCallerOfAnExternalRestart() {
        external = true;
        assertThat(steps(restart(Optional.of(PRIMARY), false)))
                .containsExactly(
                        "await-standbys pg-1", "switch-over pg-1", "external-restart pg-1", "await-replication pg-1");
    }

    @Test
    void restartsPrimaryInPlaceWhenRequested() {
        parameters = parameters.primary(PrimaryRestart.IN_PLACE);
        assertThat(steps(restart(Optional.of(PRIMARY), false)))
                .containsExactly("await-standbys pg-1", "restart-server pg-1", "await-replication pg-1");
    }

    @Test
    void restartsHeldPrimaryOnlyAsTheHoldAllows() {
        holds = List.of(new Hold(Hold.Type.KEEP_PRIMARY, "4711", "it has the slots"));
        assertThat(restart(Optional.empty(), false)).isInstanceOfSatisfying(OperationPlan.Rejected.class, rejected -> {
            assertThat(rejected.code()).isEqualTo(ProblemCode.OPERATION_IN_PROGRESS);
            assertThat(rejected.detail()).contains("pg-1", "operation 4711", "in place");
        });
        assertThat(restart(Optional.of(STANDBY), false)).isInstanceOf(OperationPlan.Ready.class);

        parameters = parameters.primary(PrimaryRestart.IN_PLACE);
        assertThat(restart(Optional.empty(), false)).isInstanceOf(OperationPlan.Ready.class);

        holds = List.of(new Hold(Hold.Type.KEEP_RUNNING, "4711", "it is being copied"));
        assertThat(restart(Optional.empty(), false)).isInstanceOf(OperationPlan.Rejected.class);
        assertThat(restart(Optional.empty(), true)).isInstanceOf(OperationPlan.Ready.class);
    }

    @Test
    void restartsStandbyRequiredForQuorumOnlyWhenForced() {
        guaranteed = new SyncQuorum(2, Set.of(STANDBY, THIRD));
        assertThat(restart(Optional.of(STANDBY), false))
                .isInstanceOfSatisfying(OperationPlan.Rejected.class, rejected -> {
                    assertThat(rejected.code()).isEqualTo(ProblemCode.CLUSTER_NOT_READY);
                    assertThat(rejected.detail()).contains("pg-2 cannot be stopped safely", "force=true");
                });
        assertThat(restart(Optional.of(STANDBY), true)).isInstanceOf(OperationPlan.Ready.class);
        assertThat(restart(Optional.of(PRIMARY), false)).isInstanceOf(OperationPlan.Ready.class);
    }

    @Test
    void serversAreRestartedOneAtATime() {
        parameters = parameters.maxUnavailable(2);
        assertThat(restart(Optional.empty(), false))
                .isInstanceOfSatisfying(
                        OperationPlan.Rejected.class,
                        rejected -> assertThat(rejected.errors())
                                .singleElement()
                                .satisfies(error -> assertThat(error.field()).isEqualTo("maxUnavailable")));
    }

    @Test
    void explainsHowToRestartApplicationInstance() {
        Node instance = node(STANDBY).withLabels(Map.of(Node.RELEASE_LABEL, "1"));
        var application = ClusterState.ClusterSnapshot.of(
                new Cluster(ORDERS, HttpClusterSpec.DEFAULT, new Revision(1)),
                List.of(instance),
                List.of(),
                Optional.empty());

        assertThat(plan(OperationType.RESTART, Optional.of(STANDBY), false, application))
                .isInstanceOfSatisfying(
                        OperationPlan.Rejected.class,
                        rejected -> assertThat(rejected.detail())
                                .contains("unhealthyTimeout", "`holdfast delete node pg-2`"));
    }

    private OperationPlan restart(Optional<NodeId> node, boolean force) {
        return plan(node.isPresent() ? OperationType.RESTART : OperationType.ROLLING_RESTART, node, force);
    }

    private static List<String> steps(OperationPlan plan) {
        return ((OperationPlan.Ready) plan)
                .steps().stream()
                        .map(step -> step.kind() + " " + step.node().orElseThrow())
                        .toList();
    }

    /** The options of the restart request. */
    private record RestartOptions(Optional<Integer> maxUnavailable, Optional<PrimaryRestart> primary) {

        RestartOptions maxUnavailable(int max) {
            return new RestartOptions(Optional.of(max), primary);
        }

        RestartOptions primary(PrimaryRestart mode) {
            return new RestartOptions(maxUnavailable, Optional.of(mode));
        }
    }

    private OperationPlan plan(OperationType type, Optional<NodeId> node, boolean force) {
        return plan(type, node, force, ordersCluster());
    }

    private OperationPlan plan(
            OperationType type, Optional<NodeId> node, boolean force, ClusterState.ClusterSnapshot cluster) {
        return OperationPlan.of(
                new OperationSpec(
                        type,
                        node,
                        new OperationParameters(
                                Optional.of("test"),
                                force,
                                parameters.maxUnavailable(),
                                List.of(),
                                Optional.empty(),
                                Optional.empty(),
                                Optional.empty(),
                                parameters.primary(),
                                external)),
                cluster);
    }

    private ClusterState.ClusterSnapshot ordersCluster() {
        ClusterSpec declared = HoldfastJson.jsonMapper().readValue("{\"type\": \"POSTGRESQL\"}", ClusterSpec.class);
        PrimaryRecord initial = PrimaryRecord.initial(PRIMARY, 1, guaranteed, Instant.EPOCH);
        List<Node> nodes =
                Stream.of(PRIMARY, STANDBY, THIRD).map(OperationPlanTest::node).toList();
        return ClusterState.ClusterSnapshot.of(
                new Cluster(ORDERS, declared, new Revision(1)),
                nodes,
                nodes.stream().map(OperationPlanTest::healthy).toList(),
                Optional.of(new ClusterPrimary(
                                ORDERS,
                                initial.with(initial.primaryState().withSettings(guaranteed, guaranteed, 1)),
                                Optional.empty(),
                                new Revision(2))
                        .withHolds(holds)));
    }

    private static Node node(NodeId id) {
        return new Node(
                id,
                ORDERS,
                new RegionId("eu"),
                new ZoneId("a"),
                new Endpoint(id.value(), 5432),
                1,
                new FailoverTraits(Optional.of(new Endpoint(id.value(), 8008)), 100, false),
                Map.of(),
                AdminState.ENABLED,
                Optional.of(1L),
                new Revision(1));
    }

    private static NodeHealth healthy(Node node) {
        return new NodeHealth(
                node.id(),
                HealthStatus.HEALTHY,
                Optional.of(HealthStatus.HEALTHY),
                1,
                Instant.EPOCH,
                "2 of 3 agree",
                new Revision(2),
                false);
    }

    @Test
    void storedParametersAreUnchanged() {
        StoredFormat.verify("operation-parameters", OperationParameters.class);
    }
}
