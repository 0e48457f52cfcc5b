package dev.holdfast.controller.release;

import io.fabric8.kubernetes.api.Pluralize;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.ResourceDefinitionContext;
import java.util.Locale;

/** Identifies a Kubernetes object in a namespace. */
record ObjectReference(String apiVersion, String kind, String namespace, String name) {

    static ObjectReference of(HasMetadata object) {
        return new ObjectReference(
                object.getApiVersion(),
                object.getKind(),
                object.getMetadata().getNamespace(),
                object.getMetadata().getName());
    }

    boolean isStatefulSet() {
        return kind.equals("StatefulSet");
    }

    Resource<GenericKubernetesResource> in(KubernetesClient client) {
        int slash = apiVersion.indexOf('/');
        ResourceDefinitionContext type = new ResourceDefinitionContext.Builder()
                .withGroup(slash < 0 ? "" : apiVersion.substring(0, slash))
                .withVersion(apiVersion.substring(slash + 1))
                .withKind(kind)
                .withPlural(Pluralize.toPlural(kind.toLowerCase(Locale.ROOT)))
                .withNamespaced(true)
                .build();
        return client.genericKubernetesResources(type).inNamespace(namespace).withName(name);
    }

    @Override
    public String toString() {
        return kind + " " + namespace + "/" + name;
    }
}
