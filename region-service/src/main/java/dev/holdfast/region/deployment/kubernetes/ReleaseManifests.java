package dev.holdfast.region.deployment.kubernetes;

import dev.holdfast.model.check.CheckType;
import dev.holdfast.model.check.HealthCheck;
import dev.holdfast.model.postgres.Digest;
import dev.holdfast.platform.secret.SecretFiles;
import dev.holdfast.region.model.deployment.ApplicationSpec;
import dev.holdfast.region.model.deployment.Container;
import dev.holdfast.region.model.deployment.PodSet;
import dev.holdfast.region.model.deployment.Resources;
import dev.holdfast.region.model.deployment.Scaling;
import io.fabric8.kubernetes.api.model.ContainerBuilder;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.EnvVarBuilder;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.IntOrString;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.Probe;
import io.fabric8.kubernetes.api.model.ProbeBuilder;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.ResourceRequirements;
import io.fabric8.kubernetes.api.model.ResourceRequirementsBuilder;
import io.fabric8.kubernetes.api.model.SecurityContext;
import io.fabric8.kubernetes.api.model.SecurityContextBuilder;
import io.fabric8.kubernetes.api.model.ServiceBuilder;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.DeploymentBuilder;
import io.fabric8.kubernetes.api.model.autoscaling.v2.HorizontalPodAutoscalerBuilder;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyBuilder;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudgetBuilder;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.util.ArrayList;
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

    static final String CONTAINER_NAME = "application";

    /** The maximum that Kubernetes accepts. */
    private static final int MAX_STABILIZATION_WINDOW_SECONDS = 3600;

    /** Millicores in one percent of a CPU. */
    private static final int MILLICORES_PER_PERCENT = 10;

    private static final int DIGEST_BYTES = 16;

    ReleaseManifests {
        others = List.copyOf(others);
    }

    static ReleaseManifests of(PodSet pods, DesiredPods.Spec spec, SecretFiles secrets) {
        return new Generator(pods, spec, spec.release().container().orElseThrow(), secrets).generate();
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

    private record Generator(PodSet pods, DesiredPods.Spec spec, Container container, SecretFiles secrets) {

        ReleaseManifests generate() {
            List<HasMetadata> others =
                    new ArrayList<>(List.of(buildService(), buildDisruptionBudget(), buildNetworkPolicy()));
            buildAutoscaler().ifPresent(others::add);
            return new ReleaseManifests(buildDeployment(), others);
        }

        private ObjectMeta buildMetadata(String name) {
            return new ObjectMetaBuilder()
                    .withName(name)
                    .addToLabels(KubernetesLabels.MANAGED_BY_HOLDFAST)
                    .addToLabels(KubernetesLabels.forRelease(pods))
                    .build();
        }

        private Deployment buildDeployment() {
            long drain = spec.cluster().drainTimeout().toSeconds();
            ContainerBuilder application = new ContainerBuilder()
                    .withName(CONTAINER_NAME)
                    .withImage(container.image())
                    .withCommand(spec.release().command())
                    .withArgs(container.args())
                    .withEnv(environment())
                    .addNewPort()
                    .withName("http")
                    .withContainerPort(container.port())
                    .endPort()
                    .withResources(resources());
            if (drain > 0) {
                // Gateways learn of the termination immediately; the delay lets in-flight requests finish.
                application
                        .withNewLifecycle()
                        .withNewPreStop()
                        .withNewSleep(drain)
                        .endPreStop()
                        .endLifecycle();
            }
            container.runAsUser().map(Generator::restrictedContext).ifPresent(application::withSecurityContext);
            readinessProbe(spec.cluster().check().forRegion(pods.region()), container.port())
                    .ifPresent(application::withReadinessProbe);
            return new DeploymentBuilder()
                    .withMetadata(buildMetadata(pods.name()))
                    .withNewSpec()
                    .withNewSelector()
                    .withMatchLabels(KubernetesLabels.forRelease(pods))
                    .endSelector()
                    .withNewTemplate()
                    .withNewMetadata()
                    .withLabels(KubernetesLabels.forRelease(pods))
                    .endMetadata()
                    .withNewSpec()
                    .withTerminationGracePeriodSeconds(
                            drain + spec.application().stopTimeout().toSeconds())
                    .withContainers(application.build())
                    .endSpec()
                    .endTemplate()
                    .endSpec()
                    .build();
        }

        /** Meets the {@code restricted} Pod Security Standard of Kubernetes. */
        private static SecurityContext restrictedContext(int user) {
            return new SecurityContextBuilder()
                    .withRunAsUser((long) user)
                    .withRunAsNonRoot(true)
                    .withAllowPrivilegeEscalation(false)
                    .withNewCapabilities()
                    .withDrop("ALL")
                    .endCapabilities()
                    .withNewSeccompProfile()
                    .withType("RuntimeDefault")
                    .endSeccompProfile()
                    .build();
        }

        /** The resources of the region take precedence over those of the container. */
        private ResourceRequirements resources() {
            Resources regional = spec.instances().resources();
            ResourceRequirementsBuilder resources = new ResourceRequirementsBuilder();
            regional.cpu().or(container::cpu).ifPresent(cpu -> resources.addToRequests("cpu", new Quantity(cpu)));
            regional.memory()
                    .or(container::memory)
                    .map(Quantity::new)
                    .ifPresent(
                            memory -> resources.addToRequests("memory", memory).addToLimits("memory", memory));
            return resources.build();
        }

        private List<EnvVar> environment() {
            Map<String, String> variables = new TreeMap<>(Map.of("PORT", Integer.toString(container.port())));
            spec.instances().environment().forEach((name, value) -> variables.put(name, secrets.reveal(value)));
            return variables.entrySet().stream()
                    .map(variable -> new EnvVarBuilder()
                            .withName(variable.getKey())
                            .withValue(variable.getValue())
                            .build())
                    .toList();
        }

        /** Converts an HTTP or TCP health check into a readiness probe. Only the observers run other check types. */
        private static Optional<Probe> readinessProbe(HealthCheck check, int port) {
            IntOrString at = new IntOrString(check.port().orElse(port));
            int seconds = (int) Math.max(1, check.interval().toSeconds());
            ProbeBuilder probe = new ProbeBuilder().withPeriodSeconds(seconds);
            if (check.type() == CheckType.HTTP) {
                return Optional.of(probe.withNewHttpGet()
                        .withPath(check.requestPath())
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
        private HasMetadata buildService() {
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
                    .withPort(container.port())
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
        private HasMetadata buildNetworkPolicy() {
            List<Integer> open = Stream.concat(
                            Stream.of(container.port()),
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

        private Optional<HasMetadata> buildAutoscaler() {
            ApplicationSpec.RegionSettings regional =
                    spec.application().regions().get(pods.region());
            if (spec.autoscalerMinReplicas().isEmpty() || regional == null) {
                return Optional.empty();
            }
            Scaling scaling = regional.scaling().orElseThrow();
            return Optional.of(new HorizontalPodAutoscalerBuilder()
                    .withMetadata(buildMetadata(pods.name()))
                    .withNewSpec()
                    .withNewScaleTargetRef("apps/v1", "Deployment", pods.name())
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
