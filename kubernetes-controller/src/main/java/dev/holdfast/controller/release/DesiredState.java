package dev.holdfast.controller.release;

import dev.holdfast.controller.api.Progress;
import dev.holdfast.controller.rollout.PodRollouts;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * A release together with the Secrets that it refers to.
 *
 * @param objects the objects to apply, in order
 * @param secrets the value of each placeholder in the manifests
 * @param digest changes with the release and the Secrets, and reveals nothing about them
 */
record DesiredState(Release release, List<HasMetadata> objects, Map<String, String> secrets, String digest) {

    /** Marks a Secret whose value belongs to the data. It is never changed or deleted. */
    private static final String CREATE_ONLY = "holdfast.dev/create-only";

    /** The type of a Secret whose value was generated without access to the current one (ADR 65). */
    private static final String OFFLINE_TYPE_PREFIX = "holdfast.dev/create-only-";

    /** Reads the Secrets and passes the result to the next step, unless one of them is missing. */
    static Progress read(KubernetesClient client, Release release, Function<DesiredState, Progress> next) {
        List<HasMetadata> objects = new ArrayList<>();
        // Only those who can read a Secret know its UID, so the digest cannot be used to guess a password.
        StringBuilder input = new StringBuilder(release.toString());
        if (release.settings().hasSecrets()) {
            Secret bundle = client.secrets().withName(release.name()).get();
            if (bundle == null
                    || !release.settings()
                            .revision()
                            .equals(bundle.getMetadata().getAnnotations().get(Release.REVISION))) {
                return Progress.waiting("the Secret " + release.name() + " has not been applied");
            }
            String text = decode(bundle.getData().getOrDefault("objects", ""));
            input.append(bundle.getMetadata().getUid()).append(text);
            objects.addAll(parse(client, text));
        }
        objects.addAll(parse(client, release.objects()));
        // Kubernetes checks a binding against its Role.
        objects.sort(Comparator.comparing(object -> object.getKind().equals("RoleBinding")));

        Map<String, String> secrets = new TreeMap<>();
        for (Map.Entry<String, Release.SecretKey> placeholder :
                release.settings().placeholders().entrySet()) {
            Release.SecretKey source = placeholder.getValue();
            Secret live = client.secrets().withName(source.name()).get();
            ObjectReference reference = new ObjectReference("v1", "Secret", client.getNamespace(), source.name());
            Optional<Secret> rendered = objects.stream()
                    .filter(object -> ObjectReference.of(object).equals(reference))
                    .map(Secret.class::cast)
                    .findFirst();
            Secret secret = rendered.filter(found -> live == null || !mustNotOverwrite(found))
                    .orElse(live);
            String value = secret == null ? null : secret.getData().get(source.key());
            if (value == null) {
                return Progress.failed(
                        "the Secret %s with the key %s does not exist".formatted(source.name(), source.key()));
            }
            if (rendered.isEmpty()) {
                input.append(live.getMetadata().getUid()).append(value);
            }
            secrets.put(placeholder.getKey(), decode(value));
        }
        return next.apply(new DesiredState(release, objects, secrets, sha256(input.toString())));
    }

    /** Returns whether an existing object keeps its value. */
    static boolean mustNotOverwrite(HasMetadata object) {
        return outlivesRelease(object)
                || (object instanceof Secret secret
                        && String.valueOf(secret.getType()).startsWith(OFFLINE_TYPE_PREFIX));
    }

    static boolean outlivesRelease(HasMetadata object) {
        return object.getMetadata().getAnnotations().containsKey(CREATE_ONLY);
    }

    /** Returns the objects of the store, which must run before the API can accept anything. */
    List<HasMetadata> storeObjects() {
        return objects.stream()
                .filter(object -> PodRollouts.componentOf(object).matches("(tls-)?store(-ha|-keys|-record)?"))
                .toList();
    }

    /** Returns the number of pods that the release gives to the StatefulSet; empty if it omits that. */
    Optional<Integer> replicasOf(StatefulSet set) {
        return objects.stream()
                .filter(object -> ObjectReference.of(object).equals(ObjectReference.of(set)))
                .map(object -> ((StatefulSet) object).getSpec().getReplicas())
                .findFirst();
    }

    /** Returns the objects that the controller may delete once a release omits them. */
    Set<ObjectReference> references(String namespace) {
        Set<ObjectReference> references = objects.stream()
                .filter(object -> !outlivesRelease(object))
                .map(ObjectReference::of)
                .collect(Collectors.toCollection(LinkedHashSet::new));
        references.add(release.status(namespace));
        return references;
    }

    /** Omits the secrets. */
    @Override
    public String toString() {
        return "DesiredState[" + digest + "]";
    }

    private static List<HasMetadata> parse(KubernetesClient client, String documents) {
        return documents.isBlank() ? List.of() : client.resourceList(documents).items();
    }

    static String decode(String base64) {
        return new String(Base64.getDecoder().decode(base64), StandardCharsets.UTF_8);
    }

    static String sha256(String text) {
        try {
            return HexFormat.of()
                    .formatHex(MessageDigest.getInstance("SHA-256").digest(text.getBytes(StandardCharsets.UTF_8)));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every JVM has SHA-256", e);
        }
    }
}
