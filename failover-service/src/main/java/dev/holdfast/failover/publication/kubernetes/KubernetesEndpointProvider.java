package dev.holdfast.failover.publication.kubernetes;

import dev.holdfast.failover.client.KubernetesClients;
import dev.holdfast.failover.publication.EndpointProvider;
import dev.holdfast.failover.publication.PublicationException;
import dev.holdfast.failover.publication.decision.DesiredEndpoints;
import dev.holdfast.failover.publication.decision.PublishedState;
import dev.holdfast.failover.publication.decision.PublishedVersion;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.publication.Publication;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.net.HttpURLConnection;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Publishes the Services and EndpointSlices of one cluster in one namespace. Each object is annotated with its version.
 * Kubernetes has no multi-object transactions, so each update is conditional on the resource version that was read,
 * after all objects were found to be older. If two states are written concurrently, the newer one conflicts with the
 * older one's writes, reads again and finishes last.
 *
 * <p>A create cannot be conditional. An object is therefore created without endpoints, all objects are read again, and
 * only then is it filled by a conditional update. Every writer also reads again afterward. Either the older writer sees
 * the newer state before it fills its object, or the newer writer sees that object and deletes it, which makes the
 * update fail.
 */
public final class KubernetesEndpointProvider implements EndpointProvider {

    private final ClusterId cluster;
    private final Publication.Kubernetes declared;
    private final Supplier<KubernetesClient> client;

    public KubernetesEndpointProvider(
            ClusterId cluster, Publication.Kubernetes declared, Supplier<KubernetesClient> client) {
        this.cluster = cluster;
        this.declared = declared;
        this.client = client;
    }

    @Override
    public String name() {
        return "Kubernetes namespace " + declared.namespace();
    }

    @Override
    public String kind() {
        return "kubernetes";
    }

    @Override
    public SortedMap<String, SortedSet<String>> toContent(DesiredEndpoints endpoints) {
        return toContent(KubernetesObjects.of(cluster, declared, endpoints));
    }

    private static SortedMap<String, SortedSet<String>> toContent(Map<String, HasMetadata> objects) {
        Map<String, Collection<String>> content = new TreeMap<>();
        objects.forEach((key, object) -> content.put(key, KubernetesObjects.visibleContent(object)));
        return PublishedState.content(content);
    }

    @Override
    public PublishedState read() throws PublicationException {
        Map<String, HasMetadata> objects = listObjects();
        for (String service : declared.services()) {
            if (!objects.containsKey(KubernetesObjects.serviceKey(service)) && isForeignService(service)) {
                throw new PublicationException("Holdfast does not own the existing Service " + service
                        + " in namespace " + declared.namespace() + "; remove it or choose another name");
            }
        }
        Optional<PublishedVersion> newest = objects.values().stream()
                .flatMap(object -> KubernetesObjects.publishedVersion(object).stream())
                .max(PublishedVersion::compareTo);
        return new PublishedState(newest, toContent(objects), resourceVersions(objects));
    }

    @Override
    public boolean replace(PublishedState observed, DesiredEndpoints endpoints) throws PublicationException {
        return apply(observed, KubernetesObjects.of(cluster, declared, endpoints));
    }

    @Override
    public boolean withdraw(PublishedState observed) throws PublicationException {
        return apply(observed, Map.of());
    }

    private boolean apply(PublishedState observed, Map<String, HasMetadata> desired) throws PublicationException {
        Map<String, HasMetadata> existing = listObjects();
        if (!resourceVersions(existing).equals(observed.versionTokens())) {
            return false;
        }
        try {
            if (!existing.keySet().containsAll(desired.keySet())) {
                Map<String, String> expected = createMissing(existing, desired);
                existing = listObjects();
                if (!resourceVersions(existing).equals(expected)) {
                    return false;
                }
            }
            for (Map.Entry<String, HasMetadata> entry : desired.entrySet()) {
                HasMetadata before = Objects.requireNonNull(existing.get(entry.getKey()));
                client.get()
                        .resource(KubernetesObjects.merge(before, entry.getValue()))
                        .lockResourceVersion(before.getMetadata().getResourceVersion())
                        .update();
            }
            for (Map.Entry<String, HasMetadata> entry : existing.entrySet()) {
                if (!desired.containsKey(entry.getKey())) {
                    client.get()
                            .resource(entry.getValue())
                            .lockResourceVersion(entry.getValue().getMetadata().getResourceVersion())
                            .delete();
                }
            }
            return true;
        } catch (KubernetesClientException e) {
            if (e.getCode() == HttpURLConnection.HTTP_CONFLICT || e.getCode() == HttpURLConnection.HTTP_NOT_FOUND) {
                return false;
            }
            throw toPublicationException(e);
        }
    }

    /**
     * Creates the missing objects without endpoints, and returns the resource versions to expect if no other writer
     * intervenes.
     */
    private Map<String, String> createMissing(Map<String, HasMetadata> existing, Map<String, HasMetadata> desired)
            throws PublicationException {
        Map<String, String> versions = new HashMap<>(resourceVersions(existing));
        for (Map.Entry<String, HasMetadata> entry : desired.entrySet()) {
            if (!existing.containsKey(entry.getKey())) {
                versions.put(entry.getKey(), create(KubernetesObjects.withoutEndpoints(entry.getValue())));
            }
        }
        return versions;
    }

    private String create(HasMetadata object) throws PublicationException {
        try {
            return client.get().resource(object).create().getMetadata().getResourceVersion();
        } catch (KubernetesClientException e) {
            if (e.getCode() == HttpURLConnection.HTTP_NOT_FOUND) {
                // The namespace does not exist.
                throw toPublicationException(e);
            }
            throw e;
        }
    }

    /** Lists the objects of this cluster by key. */
    private Map<String, HasMetadata> listObjects() throws PublicationException {
        Map<String, String> labels = KubernetesObjects.ownerLabels(cluster);
        Map<String, HasMetadata> objects = new LinkedHashMap<>();
        try {
            client.get()
                    .discovery()
                    .v1()
                    .endpointSlices()
                    .inNamespace(declared.namespace())
                    .withLabels(labels)
                    .list()
                    .getItems()
                    .forEach(slice -> objects.put(KubernetesObjects.kindAndName(slice), slice));
            client.get()
                    .services()
                    .inNamespace(declared.namespace())
                    .withLabels(labels)
                    .list()
                    .getItems()
                    .forEach(service -> objects.put(KubernetesObjects.kindAndName(service), service));
        } catch (KubernetesClientException e) {
            throw toPublicationException(e);
        }
        return objects;
    }

    private boolean isForeignService(String service) throws PublicationException {
        try {
            Service found = client.get()
                    .services()
                    .inNamespace(declared.namespace())
                    .withName(service)
                    .get();
            // The Service may have been created after the objects were listed.
            return found != null && !KubernetesObjects.isOwnedBy(cluster, found);
        } catch (KubernetesClientException e) {
            throw toPublicationException(e);
        }
    }

    private static Map<String, String> resourceVersions(Map<String, HasMetadata> objects) {
        return objects.entrySet().stream()
                .collect(Collectors.toMap(
                        Map.Entry::getKey,
                        entry -> entry.getValue().getMetadata().getResourceVersion()));
    }

    private static PublicationException toPublicationException(KubernetesClientException failure) {
        return new PublicationException(
                "Kubernetes API request failed: " + KubernetesClients.describe(failure), failure);
    }
}
