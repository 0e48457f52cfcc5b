package dev.holdfast.failover.storecluster.consensus;

import dev.holdfast.failover.client.KubernetesClients;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.util.Optional;
import org.springframework.http.HttpStatus;

/**
 * A register in one key of an existing ConfigMap, whose {@code resourceVersion} is the version. Needs the verbs
 * {@code get} and {@code patch}. See "Updates to existing resources" in the Kubernetes API concepts.
 */
public final class ConfigMapRegister implements ConsensusRegister {

    private static final String KEY = "record";

    private final KubernetesClient client;
    private final String namespace;
    private final String name;

    /** Creates a register that closes the client when it is closed. */
    public ConfigMapRegister(KubernetesClient client, String namespace, String name) {
        this.client = client;
        this.namespace = namespace;
        this.name = name;
    }

    @Override
    public Entry read() {
        ConfigMap current;
        try {
            current = client.configMaps().inNamespace(namespace).withName(name).get();
        } catch (KubernetesClientException e) {
            throw new ConsensusException("cannot read the " + location() + ": " + KubernetesClients.describe(e), e);
        }
        if (current == null) {
            throw new ConsensusException("the " + location() + " does not exist; create it without data", null);
        }
        return new Entry(
                current.getMetadata().getResourceVersion(),
                Optional.ofNullable(current.getData()).map(data -> data.get(KEY)));
    }

    /** A merge patch preserves the labels and annotations of the tool that created the ConfigMap. */
    @Override
    public Optional<String> compareAndSet(String expectedVersion, String value) {
        ConfigMap patch = new ConfigMapBuilder()
                .withNewMetadata()
                .withName(name)
                .withResourceVersion(expectedVersion)
                .endMetadata()
                .addToData(KEY, value)
                .build();
        try {
            return Optional.of(client.configMaps()
                    .inNamespace(namespace)
                    .resource(patch)
                    .patch(
                            PatchContext.of(PatchType.JSON_MERGE),
                            client.getKubernetesSerialization().asJson(patch))
                    .getMetadata()
                    .getResourceVersion());
        } catch (KubernetesClientException e) {
            if (e.getCode() == HttpStatus.CONFLICT.value()) {
                return Optional.empty();
            }
            throw new ConsensusException("cannot write the " + location() + ": " + KubernetesClients.describe(e), e);
        }
    }

    @Override
    public String location() {
        return "ConfigMap " + namespace + "/" + name;
    }

    @Override
    public void close() {
        client.close();
    }
}
