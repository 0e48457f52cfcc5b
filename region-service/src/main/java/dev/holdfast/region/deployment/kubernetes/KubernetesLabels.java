package dev.holdfast.region.deployment.kubernetes;

import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.postgres.Digest;
import dev.holdfast.model.topology.Node;
import dev.holdfast.region.model.deployment.PodSet;
import java.util.Locale;
import java.util.Map;

/** The labels and names that link Holdfast resources to Kubernetes objects. */
public final class KubernetesLabels {

    /** Marks a Service, and thus its EndpointSlices, whose endpoints are nodes. The value is the cluster ID. */
    public static final String NODES_OF = "holdfast.dev/nodes-of";

    /** The number of the deployment that an object belongs to. */
    public static final String RELEASE = "holdfast.dev/release";

    /** Marks nodes that are created and deleted with their pods. Discovery ignores all other nodes. */
    public static final Map<String, String> DISCOVERED = Map.of("discovered-by", "kubernetes");

    static final String APPLICATION = "holdfast.dev/application";

    /** Objects without this label are never modified or deleted. */
    static final Map<String, String> MANAGED_BY_HOLDFAST = Map.of("app.kubernetes.io/managed-by", "holdfast");

    private static final int MAX_ID_LENGTH = 63;

    /** Length of the digest that distinguishes long names with a common prefix. */
    private static final int DIGEST_BYTES = 4;

    private KubernetesLabels() {}

    /** Returns the labels for the pods of a release and their supporting objects. */
    static Map<String, String> forRelease(PodSet pods) {
        return Map.of(APPLICATION, pods.application().value(), RELEASE, Long.toString(pods.release()));
    }

    /** Returns whether discovery manages the node. */
    public static boolean isDiscovered(Node node) {
        return node.labels().entrySet().containsAll(DISCOVERED.entrySet());
    }

    /** Returns the pod name if it is a valid node ID, and otherwise a prefix of it followed by a digest. */
    public static NodeId nodeIdForPod(String pod) {
        String plain =
                pod.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]+", "-").replaceAll("^-|-$", "");
        if (plain.equals(pod) && pod.length() <= MAX_ID_LENGTH) {
            return new NodeId(pod);
        }
        String digest = Digest.of(pod, DIGEST_BYTES);
        int maxPrefixLength = MAX_ID_LENGTH - digest.length() - 1;
        return new NodeId(plain.substring(0, Math.min(maxPrefixLength, plain.length())) + "-" + digest);
    }
}
