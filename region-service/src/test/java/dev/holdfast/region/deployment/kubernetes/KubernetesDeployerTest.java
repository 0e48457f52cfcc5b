package dev.holdfast.region.deployment.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.id.RegionId;
import dev.holdfast.model.id.Revision;
import dev.holdfast.model.topology.HttpClusterSpec;
import dev.holdfast.platform.secret.SecretFiles;
import dev.holdfast.region.deployment.decision.ObservedPods;
import dev.holdfast.region.model.deployment.ApplicationSpec;
import dev.holdfast.region.model.deployment.Container;
import dev.holdfast.region.model.deployment.InstanceSettings;
import dev.holdfast.region.model.deployment.PodSet;
import dev.holdfast.region.model.deployment.Release;
import dev.holdfast.region.model.deployment.Resources;
import dev.holdfast.region.model.deployment.RolloutPlan;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.apps.DeploymentBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.server.mock.EnableKubernetesMockClient;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

@EnableKubernetesMockClient(crud = true, https = false)
class KubernetesDeployerTest {

    private static final ClusterId SHOP = new ClusterId("shop");
    private static final RegionId EU = new RegionId("eu");

    @SuppressWarnings("NullAway.Init") // Injected by the extension.
    private KubernetesClient client;

    @Test
    void deletesADeploymentOnlyAfterItsPodSetIsScaledToZero() {
        PodSet pods = new PodSet(SHOP, EU, 1, 3, Set.of(), Revision.NONE);
        Map<String, String> labels = new HashMap<>(KubernetesLabels.forRelease(pods));
        labels.putAll(KubernetesLabels.MANAGED_BY_HOLDFAST);
        createDeployment(pods.name(), labels);

        try (KubernetesDeployer deployer =
                new KubernetesDeployer(Map.of(EU, client), Runnable::run, () -> 0, SecretFiles.NONE)) {
            deployer.submit(List.of(new DesiredPods(pods, Optional.empty())), Map.of(), () -> true);
            assertThat(client.apps().deployments().list().getItems()).hasSize(1);

            deployer.submit(List.of(new DesiredPods(pods.with(0, Set.of()), Optional.empty())), Map.of(), () -> true);
            assertThat(client.apps().deployments().list().getItems()).isEmpty();
        }
    }

    @Test
    void reportsListedReplicaCountWhenApplyFails() {
        PodSet pods = new PodSet(SHOP, EU, 1, 3, Set.of(), Revision.NONE);
        Map<String, String> labels = new HashMap<>(KubernetesLabels.forRelease(pods));
        labels.putAll(KubernetesLabels.MANAGED_BY_HOLDFAST);
        createDeployment("running", labels);
        // Applying fails because an unmanaged object has the name of the release.
        createDeployment(pods.name(), Map.of());

        try (KubernetesDeployer deployer =
                new KubernetesDeployer(Map.of(EU, client), Runnable::run, () -> 0, SecretFiles.NONE)) {
            deployer.submit(List.of(new DesiredPods(pods, Optional.of(spec()))), Map.of(), () -> true);

            assertThat(deployer.observedPods(SHOP))
                    .isEqualTo(Map.of(EU, Map.of(1L, new ObservedPods(true, 7, Set.of()))));
        }
    }

    @Test
    void delaysTerminationByTheDrainTimeout() {
        long drain = HttpClusterSpec.DEFAULT.drainTimeout().toSeconds();

        PodSpec pod = podOf(spec());

        assertThat(pod.getContainers()
                        .getFirst()
                        .getLifecycle()
                        .getPreStop()
                        .getSleep()
                        .getSeconds())
                .isEqualTo(drain);
        assertThat(pod.getTerminationGracePeriodSeconds()).isEqualTo(drain + 5);
    }

    @Test
    void passesArgumentsAndRestrictsOnlyContainersWithUser() {
        Container container =
                new Container("shop:1", List.of("serve"), 8080, Optional.empty(), Optional.empty(), Optional.of(1001));

        var restricted = podOf(spec(container)).getContainers().getFirst();

        assertThat(restricted.getArgs()).containsExactly("serve");
        assertThat(restricted.getSecurityContext().getRunAsUser()).isEqualTo(1001);
        assertThat(podOf(spec()).getContainers().getFirst().getSecurityContext())
                .isNull();
    }

    private static PodSpec podOf(DesiredPods.Spec spec) {
        PodSet pods = new PodSet(SHOP, EU, 1, 3, Set.of(), Revision.NONE);
        return ReleaseManifests.of(pods, spec, SecretFiles.NONE)
                .deployment()
                .getSpec()
                .getTemplate()
                .getSpec();
    }

    @Test
    void countsContainerExitsBeforeTheKubeletRestartsThem() {
        createPod("pulling", "Pending", """
        {"name": "application", "restartCount": 0, "state": {"waiting": {"reason": "ErrImagePull", "message": "not found"}}}""");
        createPod("exited", "Running", """
        {"name": "application", "restartCount": 0, "state": {"terminated": {}}}""");
        createPod("restarted", "Running", """
        {"name": "application", "restartCount": 1, "state": {"running": {}}, "lastState": {"terminated": {}}}""");
        createPod("backing-off", "Running", """
        {"name": "application", "restartCount": 1, "state": {"waiting": {}}, "lastState": {"terminated": {}}}""");
        createPod("sidecar", "Running", """
        {"name": "proxy", "restartCount": 5}, {"name": "application", "restartCount": 0}""");
        createPod("evicted", "Failed", "");
        PodSet pods = new PodSet(SHOP, EU, 1, 3, Set.of(), Revision.NONE);
        AtomicLong nanos = new AtomicLong();
        try (KubernetesDeployer deployer =
                new KubernetesDeployer(Map.of(EU, client), Runnable::run, nanos::get, SecretFiles.NONE)) {
            deployer.submit(List.of(new DesiredPods(pods, Optional.empty())), Map.of(), () -> true);

            assertThat(deployer.podStates(SHOP).stream().collect(Collectors.toMap(PodState::node, PodState::restarts)))
                    .isEqualTo(Map.of(
                            new NodeId("pulling"),
                            0,
                            new NodeId("exited"),
                            1,
                            new NodeId("restarted"),
                            1,
                            new NodeId("backing-off"),
                            2,
                            new NodeId("sidecar"),
                            0,
                            new NodeId("evicted"),
                            1));
            assertThat(deployer.podStates(SHOP).stream().flatMap(pod -> pod.failure().stream()))
                    .containsExactly("ErrImagePull: not found");
            assertThat(deployer.podStates(new ClusterId("other"))).isEmpty();

            nanos.set(Duration.ofMinutes(1).toNanos());
            assertThat(deployer.podStates(SHOP)).isEmpty();
        }
    }

    @Test
    void deletesHungPodUnlessItsContainerHasRestartedSince() {
        String running = """
        {"name": "application", "restartCount": COUNT, "state": {"running": {"startedAt": "2026-01-01T00:00:00Z"}}}""";
        createPod("hung", "Running", running.replace("COUNT", "0"));
        createPod("restarted", "Running", running.replace("COUNT", "1"));
        createPod("healthy", "Running", running.replace("COUNT", "0"));
        PodSet pods = new PodSet(SHOP, EU, 1, 3, Set.of(), Revision.NONE);
        try (KubernetesDeployer deployer =
                new KubernetesDeployer(Map.of(EU, client), Runnable::run, () -> 0, SecretFiles.NONE)) {
            deployer.submit(
                    List.of(new DesiredPods(pods, Optional.empty())),
                    Map.of(new NodeId("hung"), 0, new NodeId("restarted"), 0),
                    () -> true);

            assertThat(client.pods().list().getItems())
                    .extracting(pod -> pod.getMetadata().getName())
                    .containsExactlyInAnyOrder("restarted", "healthy");
            assertThat(deployer.podStates(SHOP))
                    .as("release analysis still sees the deleted pod")
                    .extracting(PodState::name)
                    .contains("hung");
        }
    }

    private void createPod(String name, String phase, String containers) {
        client.resource("""
        {"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "%s", "labels": {"%s": "shop"}},
         "status": {"phase": "%s", "containerStatuses": [%s]}}""".formatted(name, KubernetesLabels.APPLICATION, phase, containers))
                .create();
    }

    private static DesiredPods.Spec spec() {
        return spec(new Container("shop:1", List.of(), 8080, Optional.empty(), Optional.empty(), Optional.empty()));
    }

    private static DesiredPods.Spec spec(Container container) {
        return new DesiredPods.Spec(
                new Release("1", Optional.empty(), List.of(), Map.of(), Optional.of(container)),
                new InstanceSettings(Map.of(), Resources.NONE),
                new ApplicationSpec(
                        Map.of(EU, new ApplicationSpec.RegionSettings(3, Map.of(), Optional.empty(), Resources.NONE)),
                        RolloutPlan.DEFAULT,
                        Duration.ofSeconds(5)),
                HttpClusterSpec.DEFAULT,
                Optional.empty());
    }

    private void createDeployment(String name, Map<String, String> labels) {
        client.resource(new DeploymentBuilder()
                        .withNewMetadata()
                        .withName(name)
                        .withLabels(labels)
                        .endMetadata()
                        .withNewSpec()
                        .withReplicas(7)
                        .endSpec()
                        .build())
                .create();
    }
}
