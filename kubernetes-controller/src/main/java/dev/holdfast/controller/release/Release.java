package dev.holdfast.controller.release;

import dev.holdfast.cli.output.Json;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.rbac.PolicyRule;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import tools.jackson.databind.JsonNode;
import tools.jackson.dataformat.yaml.YAMLMapper;

/**
 * The contents of the release's ConfigMap, which templates/release.yaml of the chart renders.
 *
 * @param prefix the prefix of the names of the release's objects
 * @param manifests the input of {@code holdfast apply}; empty for a witness
 * @param clusters those of the manifests that declare a cluster
 * @param objects the Kubernetes objects to apply, except for Secrets with data, as YAML documents
 */
public record Release(
        String prefix, Settings settings, Optional<String> manifests, List<JsonNode> clusters, String objects) {

    /** The annotation with which the chart marks the objects that belong to a revision. */
    static final String REVISION = "holdfast.dev/revision";

    /**
     * The parameters of a revision.
     *
     * @param revision a digest of the chart's version, the values and {@code helmRevision}
     * @param helmRevision the number of the upgrade that rendered it; 0 for any other rendering
     * @param owners the ConfigMaps with whose deletion Kubernetes deletes the controller's objects
     * @param services the Deployments that must run this revision before it is declared
     * @param authSecret the Secret with the installation's tokens
     * @param hasSecrets whether the Secret with the ConfigMap's name has more objects
     * @param placeholders the source of each secret in the manifests
     * @param inherited the objects that Helm applied in version 0.1.0
     * @param rules the controller's permissions in each namespace
     */
    record Settings(
            String revision,
            long helmRevision,
            String controllerImage,
            String owner,
            boolean takeOwnership,
            List<String> confirmRemovals,
            List<String> owners,
            List<String> services,
            boolean writeStatus,
            String authSecret,
            boolean hasSecrets,
            Map<String, SecretKey> placeholders,
            List<GenericKubernetesResource> inherited,
            Map<String, List<PolicyRule>> rules) {}

    /** A key of a Secret in the release's namespace. */
    record SecretKey(String name, String key) {}

    /** Parses the manifests. */
    static Release of(String prefix, Settings settings, Optional<String> manifests, String objects) {
        List<JsonNode> clusters = manifests.stream()
                .flatMap(
                        text -> YAMLMapper.shared().readTree(text).path("items").valueStream())
                .filter(manifest -> Json.text(manifest, "kind").equals("Cluster"))
                .toList();
        return new Release(prefix, settings, manifests, clusters, objects);
    }

    /** Returns the name of the release's ConfigMap and Secret. */
    String name() {
        return prefix + "-release";
    }

    /** Returns the name of the Deployment that has the status of this revision. */
    String statusName() {
        return name() + "-" + settings.revision();
    }

    /** The controller deletes it with the next revision, because Helm forgets those of failed upgrades. */
    ObjectReference status(String namespace) {
        return new ObjectReference("apps/v1", "Deployment", namespace, statusName());
    }

    /** Returns the name of the controller's Deployment and ServiceAccount. */
    String controller() {
        return prefix + "-controller";
    }

    /** Returns the name of the observers' StatefulSet. */
    String observers() {
        return prefix + "-health";
    }
}
