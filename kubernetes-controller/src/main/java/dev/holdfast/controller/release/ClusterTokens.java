package dev.holdfast.controller.release;

import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Derives the tokens of each cluster's agents from the service token, as deploy/generate-secrets does. See ADR 79. */
final class ClusterTokens {

    private static final String SUFFIX = ".tokens";
    private static final String CLUSTER = "holdfast.dev/tokens-of";
    private static final String SERVICE_TOKEN = "service-token";
    private static final String HASHES = "node-control-token-sha256";
    private static final String AGENT_TOKEN = "agent-token";

    private ClusterTokens() {}

    /** Writes the Secrets among {@code objects} that hold a cluster's tokens. Without a service token, they stay. */
    static void update(KubernetesClient client, String authSecret, List<ObjectReference> objects) {
        Map<String, String> auth = decode(client.secrets().withName(authSecret).get());
        if (!auth.containsKey(SERVICE_TOKEN)) {
            return;
        }
        objects.stream()
                .filter(object ->
                        object.kind().equals("Secret") && object.name().endsWith(SUFFIX))
                .flatMap(object -> Stream.ofNullable(
                        client.secrets().withName(object.name()).get()))
                .forEach(secret -> {
                    Map<String, String> data = derive(
                            Objects.requireNonNull(
                                    secret.getMetadata().getAnnotations().get(CLUSTER), CLUSTER),
                            auth);
                    if (!data.equals(decode(secret))) {
                        client.resource(secret)
                                .patch(
                                        PatchContext.of(PatchType.JSON_MERGE),
                                        client.getKubernetesSerialization().asJson(Map.of("stringData", data)));
                    }
                });
    }

    /** @param auth the decoded data of the Secret with the installation's tokens */
    static Map<String, String> derive(String cluster, Map<String, String> auth) {
        List<String> hashes = new ArrayList<>(values(auth, "node-control/" + cluster)
                .map(DesiredState::sha256)
                .toList());
        String token = cluster + "."
                + String.join(".", values(auth, "agent/" + cluster).toList());
        // After an upgrade from 0.1.0 and until the first rotation, a rollback can bring back services of that version.
        List<String> shared =
                values(auth, "node-control").map(DesiredState::sha256).toList();
        if (String.join(" ", shared).equals(auth.get(HASHES))) {
            hashes.addAll(shared);
            token = auth.getOrDefault(AGENT_TOKEN, token);
        }
        return Map.of(HASHES, String.join(" ", hashes), AGENT_TOKEN, token);
    }

    private static Stream<String> values(Map<String, String> auth, String scope) {
        return Stream.of("-previous", "", "-next")
                .flatMap(generation -> Stream.ofNullable(auth.get(SERVICE_TOKEN + generation)))
                .map(token -> DesiredState.sha256(scope + ":" + token));
    }

    private static Map<String, String> decode(@Nullable Secret secret) {
        Map<String, String> data = new HashMap<>();
        if (secret != null) {
            secret.getData()
                    .forEach((key, value) ->
                            data.put(key, DesiredState.decode(value).strip()));
        }
        return data;
    }
}
