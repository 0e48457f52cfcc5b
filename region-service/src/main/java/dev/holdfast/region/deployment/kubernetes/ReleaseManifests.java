package dev.holdfast.region.deployment.kubernetes;

import dev.holdfast.model.check.CheckType;
import dev.holdfast.model.check.HealthCheck;
import dev.holdfast.model.postgres.Digest;
import dev.holdfast.region.deployment.model.ApplicationSpec;
import dev.holdfast.region.deployment.model.PodSet;
import dev.holdfast.region.deployment.model.Release;
import dev.holdfast.region.deployment.model.Resources;
import dev.holdfast.region.deployment.model.Scaling;
import io.fabric8.kubernetes.api.model.ContainerBuilder;
import io.fabric8.kubernetes.api.model.ContainerPort;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.EnvVarBuilder;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.IntOrString;
import io.fabric8.kubernetes.api.model.Namespaced;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.Probe;
import io.fabric8.kubernetes.api.model.ProbeBuilder;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.ResourceRequirements;
import io.fabric8.kubernetes.api.model.ResourceRequirementsBuilder;
import io.fabric8.kubernetes.api.model.ServiceBuilder;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.DeploymentBuilder;
import io.fabric8.kubernetes.api.model.autoscaling.v2.HorizontalPodAutoscaler;
import io.fabric8.kubernetes.api.model.autoscaling.v2.HorizontalPodAutoscalerBuilder;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyBuilder;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudgetBuilder;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The Kubernetes objects for one release in one region.
 *
 * @param deployment the Deployment, without a replica count
 * @param others the objects that are deleted together with the Deployment
 */
record ReleaseManifests(Deployment deployment, List<HasMetadata> others) {

    /** Digest of all objects, written after the last one is applied. A mismatch causes them to be applied again. */
    static final String DIGEST_ANNOTATION = "holdfast.dev/digest";

    /** The maximum that Kubernetes accepts. */
    private static final int MAX_STABILIZATION_WINDOW_SECONDS = 3600;

    /** Millicores in one percent of a CPU. */
    private static final int MILLICORES_PER_PERCENT = 10;

    private static final int DIGEST_BYTES = 16;

    ReleaseManifests {
        others = List.copyOf(others);
    }

    /** @param chart the rendered objects of the chart; empty for a container release */
    static ReleaseManifests of(PodSet pods, DesiredPods.Spec spec, List<HasMetadata> chart) {
        return new Generator(pods, spec).generate(chart);
    }

    String digest() {
        return Digest.of(Serialization.asJson(deployment) + Serialization.asJson(others), DIGEST_BYTES);
    }

    Deployment deployment(int replicas) {
        return new DeploymentBuilder(deployment)
                .editSpec()
                .withReplicas(replicas)
                .endSpec()
                .build();
    }

    /** Returns the Deployment with the digest annotation, to be applied after all other objects. */
    Deployment deploymentWithDigest(int replicas) {
        return new DeploymentBuilder(deployment(replicas))
                .editMetadata()
                .addToAnnotations(DIGEST_ANNOTATION, digest())
                .endMetadata()
                .build();
    }

    private record Generator(PodSet pods, DesiredPods.Spec spec) {

        ReleaseManifests generate(List<HasMetadata> chart) {
            List<Deployment> deployments = chart.stream()
                    .filter(Deployment.class::isInstance)
                    .map(Deployment.class::cast)
                    .toList();
            if (!chart.isEmpty() && deployments.size() != 1) {
                throw new UndeployableReleaseException(
                        "the chart must contain exactly one Deployment (got " + deployments.size() + ")");
            }
            chart.forEach(Generator::requireSupported);
            Deployment deployment =
                    withPodDefaults(deployments.stream().findFirst().orElseGet(this::containerDeployment));
            ContainerPort port = containerPort(deployment);
            List<HasMetadata> others = new ArrayList<>();
            chart.stream()
                    .filter(object -> !(object instanceof Deployment))
                    .map(this::withOwnershipLabels)
                    .forEach(others::add);
            Stream.concat(
                            Stream.of(buildService(port), buildDisruptionBudget(), buildNetworkPolicy(port)),
                            buildAutoscaler(deployment).stream())
                    .filter(object -> others.stream().noneMatch(other -> hasSameKindAndName(object, other)))
                    .toList()
                    .forEach(others::add);
            return new ReleaseManifests(deployment, others);
        }

        private static void requireSupported(HasMetadata object) {
            if (object instanceof HorizontalPodAutoscaler) {
                throw new UndeployableReleaseException(
                        "the chart must not contain a HorizontalPodAutoscaler; disable it in the "
                                + "chart values and set scaling on the application instead");
            }
            if (object.getClass().getPackageName().startsWith("io.fabric8.kubernetes.api.model.")
                    && !(object instanceof Namespaced)) {
                throw new UndeployableReleaseException("the chart must not contain the cluster-scoped kind "
                        + object.getKind() + "; install that object separately");
            }
        }

        private static boolean hasSameKindAndName(HasMetadata one, HasMetadata other) {
            return one.getKind().equals(other.getKind())
                    && one.getMetadata().getName().equals(other.getMetadata().getName());
        }

        private ObjectMeta buildMetadata(String name) {
            return new ObjectMetaBuilder()
                    .withName(name)
                    .addToLabels(KubernetesLabels.MANAGED_BY_HOLDFAST)
                    .addToLabels(KubernetesLabels.forRelease(pods))
                    .build();
        }

        private HasMetadata withOwnershipLabels(HasMetadata object) {
            HasMetadata copy = Serialization.clone(object);
            Map<String, String> labels = new HashMap<>(
                    Optional.ofNullable(copy.getMetadata().getLabels()).orElse(Map.of()));
            labels.putAll(KubernetesLabels.MANAGED_BY_HOLDFAST);
            labels.putAll(KubernetesLabels.forRelease(pods));
            copy.getMetadata().setLabels(labels);
            copy.getMetadata().setNamespace(null);
            return copy;
        }

        private Deployment containerDeployment() {
            Release release = spec.release();
            var container = release.container().orElseThrow();
            return new DeploymentBuilder()
                    .withNewMetadata()
                    .withName(pods.name())
                    .endMetadata()
                    .withNewSpec()
                    .withNewSelector()
                    .withMatchLabels(KubernetesLabels.forRelease(pods))
                    .endSelector()
                    .withNewTemplate()
                    .withNewSpec()
                    .addNewContainer()
                    .withName("application")
                    .withImage(container.image())
                    .withCommand(release.command())
                    .addNewPort()
                    .withName("http")
                    .withContainerPort(container.port())
                    .endPort()
                    .withResources(mergeResources(
                            new ResourceRequirements(), new Resources(container.cpu(), container.memory())))
                    .endContainer()
                    .endSpec()
                    .endTemplate()
                    .endSpec()
                    .build();
        }

        private static ResourceRequirements mergeResources(ResourceRequirements before, Resources desired) {
            ResourceRequirementsBuilder after = new ResourceRequirementsBuilder(before);
            desired.cpu().ifPresent(cpu -> after.addToRequests("cpu", new Quantity(cpu)));
            desired.memory()
                    .map(Quantity::new)
                    .ifPresent(memory -> after.addToRequests("memory", memory).addToLimits("memory", memory));
            return after.build();
        }

        /** Adds the settings that every pod needs. Preserves a chart's lifecycle hooks and readiness probes. */
        private Deployment withPodDefaults(Deployment deployment) {
            ContainerPort port = containerPort(deployment);
            long drain = spec.cluster().drainTimeout().toSeconds();
            var pod = deployment.getSpec().getTemplate().getSpec();
            ContainerBuilder first = new ContainerBuilder(pod.getContainers().getFirst());
            first.withEnv(environment(first.buildEnv(), port.getContainerPort()));
            first.withResources(mergeResources(
                    Optional.ofNullable(first.buildResources()).orElseGet(ResourceRequirements::new),
                    spec.application().resourcesIn(pods.region())));
            boolean hasPreStop = first.hasLifecycle() && first.buildLifecycle().getPreStop() != null;
            if (!hasPreStop && drain > 0) {
                // Gateways learn of the termination immediately; the delay lets in-flight requests finish.
                first.editOrNewLifecycle()
                        .withNewPreStop()
                        .withNewSleep(drain)
                        .endPreStop()
                        .endLifecycle();
            }
            if (!first.hasReadinessProbe()) {
                readinessProbe(spec.cluster().check().forRegion(pods.region()), port.getContainerPort())
                        .ifPresent(first::withReadinessProbe);
            }
            return new DeploymentBuilder(deployment)
                    .editMetadata()
                    .withNamespace(null)
                    .addToLabels(KubernetesLabels.MANAGED_BY_HOLDFAST)
                    .addToLabels(KubernetesLabels.forRelease(pods))
                    .endMetadata()
                    .editSpec()
                    .withReplicas(null)
                    .editTemplate()
                    .editOrNewMetadata()
                    .addToLabels(KubernetesLabels.forRelease(pods))
                    .endMetadata()
                    .editSpec()
                    .withTerminationGracePeriodSeconds(
                            drain + spec.application().stopTimeout().toSeconds())
                    .setToContainers(0, first.build())
                    .endSpec()
                    .endTemplate()
                    .endSpec()
                    .build();
        }

        private static ContainerPort containerPort(Deployment deployment) {
            return deployment.getSpec().getTemplate().getSpec().getContainers().stream()
                    .flatMap(
                            container -> Stream.ofNullable(container.getPorts()).flatMap(List::stream))
                    .filter(port -> !"UDP".equals(port.getProtocol()))
                    .min(Comparator.comparing(port -> !"http".equals(port.getName())))
                    .orElseThrow(() -> new UndeployableReleaseException(
                            "the Deployment of the chart must declare at least one container port"));
        }

        /** Variables from the application and the release take precedence over those of the chart. */
        private List<EnvVar> environment(List<EnvVar> chart, int port) {
            Map<String, String> declared = new TreeMap<>(Map.of("PORT", Integer.toString(port)));
            declared.putAll(spec.application().environmentOf(spec.release(), pods.region()));
            List<EnvVar> all = new ArrayList<>();
            declared.forEach((name, value) ->
                    all.add(new EnvVarBuilder().withName(name).withValue(value).build()));
            chart.stream()
                    .filter(variable -> !declared.containsKey(variable.getName()))
                    .forEach(all::add);
            return all;
        }

        /** Converts an HTTP or TCP health check into a readiness probe. Only the observers run other check types. */
        private static Optional<Probe> readinessProbe(HealthCheck check, int port) {
            IntOrString at = new IntOrString(check.port().orElse(port));
            int seconds = (int) Math.max(1, check.interval().toSeconds());
            ProbeBuilder probe = new ProbeBuilder().withPeriodSeconds(seconds);
            if (check.type() == CheckType.HTTP) {
                return Optional.of(probe.withNewHttpGet()
                        .withPath(check.path())
                        .withPort(at)
                        .endHttpGet()
                        .build());
            }
            return check.type() == CheckType.TCP
                    ? Optional.of(
                            probe.withNewTcpSocket().withPort(at).endTcpSocket().build())
                    : Optional.empty();
        }

        /** Returns the headless Service whose endpoints are discovered as nodes. */
        private HasMetadata buildService(ContainerPort port) {
            return new ServiceBuilder()
                    .withMetadata(new ObjectMetaBuilder(buildMetadata(pods.name() + "-nodes"))
                            .addToLabels(
                                    KubernetesLabels.NODES_OF,
                                    pods.application().value())
                            .build())
                    .withNewSpec()
                    .withClusterIP("None")
                    .withSelector(KubernetesLabels.forRelease(pods))
                    .addNewPort()
                    .withName("http")
                    .withPort(port.getContainerPort())
                    .endPort()
                    .endSpec()
                    .build();
        }

        /** Always allows at least one disruption, so that Kubernetes nodes can be drained. */
        private HasMetadata buildDisruptionBudget() {
            int unavailable =
                    Math.max(1, spec.application().rollout().strategy().maxUnavailable());
            return new PodDisruptionBudgetBuilder()
                    .withMetadata(buildMetadata(pods.name()))
                    .withNewSpec()
                    .withMaxUnavailable(new IntOrString(unavailable))
                    .withNewSelector()
                    .withMatchLabels(KubernetesLabels.forRelease(pods))
                    .endSelector()
                    .endSpec()
                    .build();
        }

        /** Allows ingress only to the application port and the health check port. */
        private HasMetadata buildNetworkPolicy(ContainerPort port) {
            List<Integer> open = Stream.concat(
                            Stream.of(port.getContainerPort()),
                            spec.cluster().check().forRegion(pods.region()).port().stream())
                    .distinct()
                    .toList();
            var policy = new NetworkPolicyBuilder()
                    .withMetadata(buildMetadata(pods.name()))
                    .withNewSpec()
                    .withNewPodSelector()
                    .withMatchLabels(KubernetesLabels.forRelease(pods))
                    .endPodSelector()
                    .withPolicyTypes("Ingress")
                    .addNewIngress();
            open.forEach(number -> policy.addNewPort()
                    .withProtocol("TCP")
                    .withPort(new IntOrString(number))
                    .endPort());
            return policy.endIngress().endSpec().build();
        }

        private Optional<HasMetadata> buildAutoscaler(Deployment deployment) {
            ApplicationSpec.RegionSettings regional =
                    spec.application().regions().get(pods.region());
            if (spec.autoscalerMinReplicas().isEmpty() || regional == null) {
                return Optional.empty();
            }
            Scaling scaling = regional.scaling().orElseThrow();
            return Optional.of(new HorizontalPodAutoscalerBuilder()
                    .withMetadata(buildMetadata(pods.name()))
                    .withNewSpec()
                    .withNewScaleTargetRef(
                            "apps/v1", "Deployment", deployment.getMetadata().getName())
                    .withMinReplicas(spec.autoscalerMinReplicas().get())
                    .withMaxReplicas(scaling.max())
                    .addNewMetric()
                    .withType("Resource")
                    .withNewResource()
                    .withName("cpu")
                    .withNewTarget()
                    .withType("AverageValue")
                    .withAverageValue(new Quantity(scaling.cpu().orElseThrow() * MILLICORES_PER_PERCENT + "m"))
                    .endTarget()
                    .endResource()
                    .endMetric()
                    .withNewBehavior()
                    .withNewScaleDown()
                    .withStabilizationWindowSeconds(Math.toIntExact(Math.min(
                            MAX_STABILIZATION_WINDOW_SECONDS,
                            scaling.stabilizationWindow().toSeconds())))
                    .endScaleDown()
                    .endBehavior()
                    .endSpec()
                    .build());
        }
    }
}
