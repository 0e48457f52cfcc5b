package dev.holdfast.region.store;

import static dev.holdfast.model.StoreFixtures.SOME_TIME;
import static dev.holdfast.model.StoreFixtures.cluster;
import static dev.holdfast.model.StoreFixtures.entry;
import static dev.holdfast.model.StoreFixtures.region;
import static dev.holdfast.region.store.RegionFixtures.evacuation;
import static dev.holdfast.region.store.RegionResources.APPLICATION;
import static dev.holdfast.region.store.RegionResources.DEPLOYMENT;
import static dev.holdfast.region.store.RegionResources.EVACUATION;
import static dev.holdfast.region.store.RegionResources.HOST;
import static dev.holdfast.region.store.RegionResources.POD_SET;
import static dev.holdfast.region.store.RegionResources.SAFETY_RULE;
import static dev.holdfast.region.store.RegionResources.SCALE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdfast.api.json.StoredFormat;
import dev.holdfast.model.deployment.Artifact;
import dev.holdfast.model.deployment.HostId;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.id.RegionId;
import dev.holdfast.model.id.Revision;
import dev.holdfast.model.id.ZoneId;
import dev.holdfast.model.journal.EventType;
import dev.holdfast.model.network.Endpoint;
import dev.holdfast.model.routing.ControlState;
import dev.holdfast.model.routing.RoutingControlId;
import dev.holdfast.model.secret.Secret;
import dev.holdfast.model.secret.SecretUrl;
import dev.holdfast.platform.access.StoredToken;
import dev.holdfast.platform.store.ResourceType;
import dev.holdfast.platform.store.StaleVersionException;
import dev.holdfast.platform.store.StateChange;
import dev.holdfast.platform.store.StateView;
import dev.holdfast.platform.store.memory.InMemoryClusterStateStore;
import dev.holdfast.region.model.deployment.Application;
import dev.holdfast.region.model.deployment.ApplicationSpec;
import dev.holdfast.region.model.deployment.Deployment;
import dev.holdfast.region.model.deployment.DeploymentState;
import dev.holdfast.region.model.deployment.Host;
import dev.holdfast.region.model.deployment.Instance;
import dev.holdfast.region.model.deployment.InstanceSettings;
import dev.holdfast.region.model.deployment.PodSet;
import dev.holdfast.region.model.deployment.Release;
import dev.holdfast.region.model.deployment.Resources;
import dev.holdfast.region.model.deployment.Rollout;
import dev.holdfast.region.model.deployment.RolloutPlan;
import dev.holdfast.region.model.deployment.Scale;
import dev.holdfast.region.model.evacuation.Evacuation;
import dev.holdfast.region.safety.SafetyRule;
import dev.holdfast.region.safety.SafetyRuleId;
import dev.holdfast.region.team.IdHistory;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class RegionResourcesTest {

    private static final RegionId NORTH = new RegionId("north");
    private static final ClusterId SHOP = new ClusterId("shop");

    private final InMemoryClusterStateStore store = new InMemoryClusterStateStore(() -> SOME_TIME);

    @BeforeEach
    void declareTopology() {
        change(change -> {
            List.of("north", "south", "west").forEach(id -> change.put(region(id, "a")));
            change.put(cluster("shop"));
        });
    }

    @Test
    void formatsAreUnchanged() {
        for (ResourceType<?> type : List.of(
                SAFETY_RULE,
                EVACUATION,
                HOST,
                APPLICATION,
                DEPLOYMENT,
                SCALE,
                RegionResources.INSTANCE,
                POD_SET,
                IdHistory.TYPE,
                RegionResources.FORCED_RESTART)) {
            StoredFormat.verify(type.kind(), type.javaType());
        }
        StoredFormat.verify(StoredToken.TYPE.kind(), StoredToken.class);
    }

    @Test
    void scalesAreVersionedAndDeletedWithApplication() {
        put(APPLICATION, shop());
        Scale scale = new Scale(SHOP, NORTH, 5, SOME_TIME, "high load", Revision.NONE);

        Scale stored = put(SCALE, scale);

        assertThat(list(view -> Workloads.scalesOf(view, SHOP))).containsExactly(stored);
        assertThatThrownBy(() -> put(SCALE, scale)).isInstanceOf(StaleVersionException.class);
        change(change -> change.delete(APPLICATION, SHOP));
        assertThat(list(view -> Workloads.scalesOf(view, SHOP))).isEmpty();
    }

    @Test
    void podSetsSurviveApplicationDeletion() {
        put(APPLICATION, shop());
        PodSet pods = new PodSet(SHOP, NORTH, 10, 3, Set.of(new NodeId("shop-10-x")), Revision.NONE);
        PodSet stored = put(POD_SET, pods);
        PodSet former = put(POD_SET, new PodSet(SHOP, NORTH, 9, 1, Set.of(), Revision.NONE));
        assertThatThrownBy(() -> put(POD_SET, pods)).isInstanceOf(StaleVersionException.class);
        PodSet fewer = put(POD_SET, stored.with(2, Set.of()));

        change(change -> change.delete(APPLICATION, SHOP));

        assertThat(list(view -> Workloads.podSetsOf(view, SHOP))).containsExactly(former, fewer);
        change(change -> change.delete(POD_SET, SHOP, NORTH, former.release()));
        assertThat(list(view -> view.resources(POD_SET))).containsExactly(fewer);
    }

    @Test
    void instanceNeedsHostAndUnusedPort() {
        assertThatThrownBy(() -> putInstances(instance("shop-1", 20_000))).hasMessageContaining("does not exist");
        put(HOST, host("box"));
        putInstances(instance("shop-1", 20_000));

        assertThatThrownBy(() -> putInstances(instance("shop-2", 20_000))).hasMessageContaining("already used");
        assertThatThrownBy(() -> putInstances(instance("shop-2", 20_001), instance("shop-3", 20_001)))
                .hasMessageContaining("already used");
    }

    @Test
    void storesAndDeletesManyInstancesOnDistantStore() {
        put(HOST, host("box"));
        List<Instance> instances = IntStream.range(0, 100)
                .mapToObj(i -> instance("shop-" + i, 20_000 + i))
                .toList();
        store.setDistant(true);

        change(change -> Workloads.putInstances(change, instances));
        assertThat(list(view -> Workloads.instancesOf(view, SHOP))).hasSize(100);

        change(change -> Workloads.deleteInstances(
                change, instances.stream().map(Instance::node).toList()));
        assertThat(list(view -> Workloads.instancesOf(view, SHOP))).isEmpty();
    }

    @Test
    void hostWithInstancesCannotBeDeleted() {
        Host box = put(HOST, host("box"));
        assertThat(list(view -> view.resources(HOST))).containsExactly(box);
        assertThatThrownBy(() -> put(HOST, host("box"))).isInstanceOf(StaleVersionException.class);
        Instance first = putInstances(instance("shop-1", 20_000));

        assertThatThrownBy(() -> change(change -> Workloads.deleteHost(change, box.id())))
                .isInstanceOf(IllegalStateException.class);

        Instance stopping = putInstances(first.transitionTo(Instance.State.STOPPING, SOME_TIME));
        assertThat(list(view -> Workloads.instancesOf(view, SHOP))).containsExactly(stopping);
        change(change -> {
            change.delete(RegionResources.INSTANCE, first.node());
            Workloads.deleteHost(change, box.id());
        });
        assertThat(list(view -> view.resources(RegionResources.INSTANCE))).isEmpty();
        assertThat(list(view -> view.resources(HOST))).isEmpty();
    }

    @Test
    void deletingClusterDeletesApplicationAndDeployments() {
        assertThatThrownBy(() -> put(DEPLOYMENT, deployment(1))).isInstanceOf(IllegalStateException.class);
        Application shop = put(APPLICATION, shop());
        assertThat(list(view -> view.resources(APPLICATION))).containsExactly(shop);
        Deployment nine = put(DEPLOYMENT, deployment(9));
        Deployment ten = put(DEPLOYMENT, deployment(10));
        Deployment eleven = put(DEPLOYMENT, deployment(11));

        assertThat(list(view -> Workloads.deployments(view, SHOP, 11, 2))).containsExactly(ten, nine);
        assertThat(store.<Optional<Deployment>>read(view -> Workloads.latestDeployment(view, SHOP)))
                .contains(eleven);
        assertThat(store.<Optional<Deployment>>read(view -> view.resource(DEPLOYMENT, SHOP, 10)))
                .contains(ten);

        change(change -> change.delete(SHOP));
        assertThat(list(view -> view.resources(APPLICATION))).isEmpty();
        assertThat(list(view -> view.resources(DEPLOYMENT))).isEmpty();
    }

    @Test
    void evacuationsAreVersionedAndDeletedWithRegion() {
        Evacuation south = put(EVACUATION, evacuation("south", 1));
        Evacuation west = put(EVACUATION, evacuation("west", 1));
        assertThat(list(RegionResources::evacuations)).containsExactly(west, south);
        assertThatThrownBy(() -> put(EVACUATION, evacuation("south", 1))).isInstanceOf(StaleVersionException.class);
        assertThatThrownBy(() -> put(EVACUATION, evacuation("nowhere", 1))).isInstanceOf(IllegalStateException.class);

        Evacuation ended = put(EVACUATION, south.transitionTo(Evacuation.Phase.ENDED, "failback completed", SOME_TIME));
        Evacuation next = put(EVACUATION, evacuation("south", 2));
        assertThat(list(RegionResources::evacuations)).containsExactly(next, ended, west);

        change(change -> change.delete(south.region()));
        assertThat(list(RegionResources::evacuations)).containsExactly(west);
    }

    @Test
    void safetyRulesAreVersionedAndPersistUntilDeleted() {
        SafetyRule rule = new SafetyRule(
                new SafetyRuleId("two"),
                List.of(new RoutingControlId("north"), new RoutingControlId("south/shop")),
                Optional.of(1),
                Optional.empty(),
                Duration.ofMinutes(5),
                Revision.NONE);

        SafetyRule stored = put(SAFETY_RULE, rule);
        assertThatThrownBy(() -> put(SAFETY_RULE, rule)).isInstanceOf(StaleVersionException.class);
        SafetyRule gated = put(SAFETY_RULE, stored.withMasterSwitch(ControlState.OFF));
        assertThat(list(view -> view.resources(SAFETY_RULE))).containsExactly(gated);

        change(change -> change.delete(SAFETY_RULE, rule.id()));
        assertThat(list(view -> view.resources(SAFETY_RULE))).isEmpty();
    }

    @Test
    void deletesOldDeploymentsExceptRollbackTargetsAndRunningReleases() {
        put(APPLICATION, shop());
        put(HOST, host("box"));
        putInstances(instance("shop-3-north-1", 20_000, 3));

        // Each of them would roll back to the first.
        LongStream.rangeClosed(1, 105)
                .forEach(number -> change(change -> Workloads.addDeployment(change, deployment(number))));

        assertThat(list(view -> view.resources(DEPLOYMENT)))
                .extracting(Deployment::number)
                .hasSize(102)
                .startsWith(1L, 3L, 6L)
                .endsWith(105L);
    }

    @Test
    void deletesOldEvacuationsOfTheSameRegionThatHaveEnded() {
        put(EVACUATION, evacuation("north", 1));
        put(EVACUATION, evacuation("south", 2).withPhase(Evacuation.Phase.ENDED));

        LongStream.rangeClosed(2, 53)
                .mapToObj(number -> evacuation("north", number).withPhase(Evacuation.Phase.ENDED))
                .forEach(evacuation -> change(change -> RegionResources.addEvacuation(change, evacuation)));

        assertThat(list(view -> view.resources(EVACUATION)))
                .extracting(Evacuation::number)
                .hasSize(52)
                .startsWith(1L, 4L)
                .endsWith(53L, 2L);
    }

    private <T> T put(ResourceType<T> type, T resource) {
        return store.change(change -> {
            change.record(entry(EventType.APPLICATION_DECLARED));
            return change.put(type, resource);
        });
    }

    private Instance putInstances(Instance... instances) {
        return store.change(change -> {
            change.record(entry(EventType.INSTANCES_CHANGED));
            return Workloads.putInstances(change, List.of(instances)).getFirst();
        });
    }

    private void change(Consumer<StateChange> work) {
        store.change(change -> {
            Revision recorded = change.record(entry(EventType.APPLICATION_DECLARED));
            work.accept(change);
            return recorded;
        });
    }

    private <T> List<T> list(Function<StateView, List<T>> query) {
        return store.read(query);
    }

    private static Host host(String id) {
        return new Host(
                new HostId(id),
                NORTH,
                new ZoneId("a"),
                new Endpoint("10.0.0.1", 7401),
                "10.0.0.1",
                20_000,
                10,
                Revision.NONE);
    }

    private static Application shop() {
        return new Application(
                SHOP,
                new ApplicationSpec(
                        Map.of(
                                NORTH,
                                new ApplicationSpec.RegionSettings(
                                        2, Map.of("LEVEL", Secret.of("info")), Optional.empty(), Resources.NONE)),
                        RolloutPlan.DEFAULT,
                        Duration.ofSeconds(30)),
                Revision.NONE);
    }

    private static Deployment deployment(long number) {
        return new Deployment(
                SHOP,
                number,
                new Release(
                        "1." + number,
                        Optional.of(new Artifact(SecretUrl.parse("https://files.example/shop.jar"), "a".repeat(64))),
                        List.of("java", "-jar", "{artifact}"),
                        Map.of(),
                        Optional.empty()),
                Map.of(NORTH, new InstanceSettings(Map.of("LEVEL", Secret.of("debug")), Resources.NONE)),
                RolloutPlan.DEFAULT,
                DeploymentState.RUNNING,
                Map.of(NORTH, Rollout.waiting(Optional.of(1L), SOME_TIME)),
                "me",
                SOME_TIME,
                Optional.empty(),
                Optional.empty(),
                Revision.NONE);
    }

    private static Instance instance(String node, int port) {
        return instance(node, port, 1);
    }

    private static Instance instance(String node, int port, long release) {
        return new Instance(
                new NodeId(node),
                SHOP,
                release,
                NORTH,
                new HostId("box"),
                port,
                Instance.State.RUNNING,
                SOME_TIME,
                false,
                Revision.NONE);
    }
}
