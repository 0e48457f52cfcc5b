package dev.holdfast.platform.store;

import static dev.holdfast.model.StoreFixtures.SOME_TIME;
import static dev.holdfast.model.StoreFixtures.entry;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdfast.model.deployment.Application;
import dev.holdfast.model.deployment.ApplicationSettings;
import dev.holdfast.model.deployment.Artifact;
import dev.holdfast.model.deployment.Deployment;
import dev.holdfast.model.deployment.DeploymentState;
import dev.holdfast.model.deployment.Host;
import dev.holdfast.model.deployment.HostId;
import dev.holdfast.model.deployment.Instance;
import dev.holdfast.model.deployment.PodSet;
import dev.holdfast.model.deployment.Release;
import dev.holdfast.model.deployment.Rollout;
import dev.holdfast.model.deployment.RolloutPlan;
import dev.holdfast.model.deployment.Scale;
import dev.holdfast.model.journal.EventType;
import dev.holdfast.model.journal.Revision;
import dev.holdfast.model.topology.Endpoint;
import dev.holdfast.model.topology.NodeId;
import dev.holdfast.model.topology.RegionId;
import dev.holdfast.model.topology.ZoneId;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

/** The store contract for applications and their placement. */
abstract class WorkloadContract extends RoutingControlContract {

    private static final RegionId NORTH = new RegionId("north");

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
                new ApplicationSettings(
                        Map.of(NORTH, new ApplicationSettings.RegionSettings(2, Map.of("LEVEL", "info"))),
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
                        new Artifact(URI.create("https://files.example/shop.jar"), "a".repeat(64)),
                        List.of("java", "-jar", "{artifact}"),
                        Map.of()),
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
        return new Instance(
                new NodeId(node),
                SHOP,
                1,
                NORTH,
                new HostId("box"),
                port,
                Instance.State.RUNNING,
                SOME_TIME,
                Revision.NONE);
    }

    private <T> T put(Function<WorkloadChange, T> work) {
        return store.change(change -> {
            change.record(entry(EventType.APPLICATION_DECLARED));
            return work.apply(change.workloads());
        });
    }

    @Test
    void scalesAreVersionedAndDeletedWithApplication() {
        putTopology();
        Application shop = put(change -> change.put(shop()));
        Scale scale = new Scale(SHOP, NORTH, 5, SOME_TIME, "high load", Revision.NONE);
        Scale stored = put(change -> change.put(scale));
        assertThat(list(view -> view.workloads().scalesOf(SHOP))).containsExactly(stored);
        assertThatThrownBy(() -> put(change -> change.put(scale))).isInstanceOf(StaleVersionException.class);
        put(change -> {
            change.delete(SHOP);
            return shop;
        });
        assertThat(list(view -> view.workloads().scalesOf(SHOP))).isEmpty();
    }

    @Test
    void podSetsSurviveApplicationDeletion() {
        putTopology();
        Application shop = put(change -> change.put(shop()));
        PodSet pods = new PodSet(SHOP, NORTH, 10, 3, Set.of(new NodeId("shop-10-x")), Revision.NONE);
        put(change -> change.put(pods));
        PodSet former = put(change -> change.put(new PodSet(SHOP, NORTH, 9, 1, Set.of(), Revision.NONE)));
        assertThatThrownBy(() -> put(change -> change.put(pods))).isInstanceOf(StaleVersionException.class);
        PodSet fewer = put(change -> change.put(change.podSets().getLast().with(2, Set.of())));
        assertThat(fewer.replicas()).isEqualTo(2);

        put(change -> {
            change.delete(SHOP);
            return shop;
        });
        assertThat(list(view -> view.workloads().podSets())).containsExactly(former, fewer);
        put(change -> {
            change.delete(former);
            return former;
        });
        assertThat(list(view -> view.workloads().podSets())).containsExactly(fewer);
    }

    @Test
    void hostWithInstancesCannotBeDeleted() {
        putTopology();
        Host box = put(change -> change.put(host("box")));
        assertThat(box).isEqualTo(host("box").withVersion(revision()));
        assertThat(list(view -> view.workloads().hosts())).containsExactly(box);
        assertThatThrownBy(() -> put(change -> change.put(host("box")))).isInstanceOf(StaleVersionException.class);

        Instance first = put(change -> change.put(instance("shop-1", 20_000)));
        assertThatThrownBy(() -> put(change -> change.put(instance("shop-2", 20_000))))
                .isInstanceOf(IllegalStateException.class);
        assertThatThrownBy(() -> put(change -> {
                    change.delete(box.id());
                    return box;
                }))
                .isInstanceOf(IllegalStateException.class);
        Instance stopping = put(change -> change.put(first.transitionTo(Instance.State.STOPPING, SOME_TIME)));
        assertThat(list(view -> view.workloads().instancesOf(SHOP))).containsExactly(stopping);

        put(change -> {
            change.deleteInstance(first.node());
            change.delete(box.id());
            return box;
        });
        assertThat(list(view -> view.workloads().instances())).isEmpty();
        assertThat(list(view -> view.workloads().hosts())).isEmpty();
    }

    @Test
    void deletingClusterDeletesApplicationAndDeployments() {
        putTopology();
        assertThatThrownBy(() -> put(change -> change.put(deployment(1)))).isInstanceOf(IllegalStateException.class);
        Application shop = put(change -> change.put(shop()));
        assertThat(list(view -> view.workloads().applications())).containsExactly(shop);
        List<Deployment> stored = List.of(
                put(change -> change.put(deployment(9))),
                put(change -> change.put(deployment(10))),
                put(change -> change.put(deployment(11))));

        assertThat(list(view -> view.workloads().deployments(SHOP, 11, 2)))
                .containsExactly(stored.get(1), stored.get(0));
        assertThat(store.<Optional<Deployment>>read(view -> view.workloads().latestDeployment(SHOP)))
                .contains(stored.get(2));
        assertThat(store.<Optional<Deployment>>read(view -> view.workloads().deployment(SHOP, 10)))
                .contains(stored.get(1));

        change(change -> {
            change.record(entry(EventType.CLUSTER_DELETED).about(SHOP));
            change.delete(SHOP);
        });
        assertThat(list(view -> view.workloads().applications())).isEmpty();
        assertThat(list(view -> view.workloads().deployments(SHOP, 100, 100))).isEmpty();
    }
}
