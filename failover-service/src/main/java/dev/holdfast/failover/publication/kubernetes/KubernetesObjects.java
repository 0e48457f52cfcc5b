package dev.holdfast.failover.publication.kubernetes;

import dev.holdfast.failover.publication.decision.DesiredEndpoints;
import dev.holdfast.failover.publication.decision.PublishedVersion;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.network.Endpoint;
import dev.holdfast.model.publication.IpAddress;
import dev.holdfast.model.publication.Publication;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServiceBuilder;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointBuilder;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSlice;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSliceBuilder;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Builds and inspects the Kubernetes objects of a cluster, including their content and ownership. */
final class KubernetesObjects {

    private static final String MANAGED_BY_LABEL = "app.kubernetes.io/managed-by";

    private static final String CLUSTER_LABEL = "holdfast.dev/cluster";

    private static final String EPOCH_ANNOTATION = "holdfast.dev/epoch";

    private static final String REVISION_ANNOTATION = "holdfast.dev/revision";

    /** kube-proxy and other consumers find the slices of a Service by this label. */
    private static final String SERVICE_NAME_LABEL = "kubernetes.io/service-name";

    /** Prevents the built-in Kubernetes controllers from managing a slice. */
    private static final String SLICE_MANAGED_BY_LABEL = "endpointslice.kubernetes.io/managed-by";

    /** Links the port of a Service to the ports of its slices. */
    private static final String PORT_NAME = "postgresql";

    private KubernetesObjects() {}

    /** Each slice of a Service has one address family and one port. */
    private record SliceKind(String family, int port) {

        static SliceKind of(InetAddress address, int port) {
            return new SliceKind(address instanceof Inet4Address ? "IPv4" : "IPv6", port);
        }

        String nameSuffix() {
            return "-" + family.toLowerCase(Locale.ROOT) + "-" + port;
        }
    }

    /** Returns the labels of all objects published for the cluster. */
    static Map<String, String> ownerLabels(ClusterId cluster) {
        return Map.of(MANAGED_BY_LABEL, "holdfast", CLUSTER_LABEL, cluster.value());
    }

    static boolean isOwnedBy(ClusterId cluster, HasMetadata object) {
        Map<String, String> labels = object.getMetadata().getLabels();
        return labels != null
                && labels.entrySet().containsAll(ownerLabels(cluster).entrySet());
    }

    /** Returns the desired objects by {@link #kindAndName}. The primary's slices are most urgent and come first. */
    static Map<String, HasMetadata> of(ClusterId cluster, Publication.Kubernetes declared, DesiredEndpoints endpoints) {
        List<HasMetadata> objects = new ArrayList<>();
        ObjectMeta meta = buildMetadata(cluster, declared, endpoints.version());
        List<Endpoint> primary = endpoints.primary().stream().toList();
        declared.primary().ifPresent(service -> objects.addAll(buildSlices(meta, service, primary)));
        declared.standbys().ifPresent(service -> objects.addAll(buildSlices(meta, service, endpoints.others())));
        declared.services().forEach(service -> objects.add(buildService(meta, service, declared.port())));
        Map<String, HasMetadata> byKey = new LinkedHashMap<>();
        objects.forEach(object -> byKey.put(kindAndName(object), object));
        return byKey;
    }

    private static ObjectMeta buildMetadata(
            ClusterId cluster, Publication.Kubernetes declared, PublishedVersion version) {
        return new ObjectMetaBuilder()
                .withNamespace(declared.namespace())
                .withLabels(ownerLabels(cluster))
                .withAnnotations(Map.of(
                        EPOCH_ANNOTATION,
                        String.valueOf(version.epoch()),
                        REVISION_ANNOTATION,
                        String.valueOf(version.revision())))
                .build();
    }

    private static Service buildService(ObjectMeta meta, String name, int port) {
        return new ServiceBuilder()
                .withMetadata(new ObjectMetaBuilder(meta).withName(name).build())
                .withNewSpec()
                .withIpFamilyPolicy("PreferDualStack")
                .addNewPort()
                .withName(PORT_NAME)
                .withProtocol("TCP")
                .withPort(port)
                .endPort()
                .endSpec()
                .build();
    }

    private static List<EndpointSlice> buildSlices(ObjectMeta meta, String service, List<Endpoint> endpoints) {
        Map<SliceKind, List<String>> addresses = new LinkedHashMap<>();
        // Validation ensures that only IP addresses are published.
        endpoints.forEach(endpoint -> IpAddress.of(endpoint)
                .ifPresent(address -> addresses
                        .computeIfAbsent(SliceKind.of(address, endpoint.port()), kind -> new ArrayList<>())
                        .add(address.getHostAddress())));
        return addresses.entrySet().stream()
                .map(slice -> buildSlice(meta, service, slice.getKey(), slice.getValue()))
                .toList();
    }

    private static EndpointSlice buildSlice(ObjectMeta meta, String service, SliceKind kind, List<String> addresses) {
        return new EndpointSliceBuilder()
                .withMetadata(new ObjectMetaBuilder(meta)
                        .withName(service + kind.nameSuffix())
                        .addToLabels(SERVICE_NAME_LABEL, service)
                        .addToLabels(SLICE_MANAGED_BY_LABEL, "holdfast.dev")
                        .build())
                .withAddressType(kind.family())
                .withEndpoints(addresses.stream()
                        .map(address -> new EndpointBuilder()
                                .withAddresses(address)
                                .withNewConditions()
                                .withReady(true)
                                .endConditions()
                                .build())
                        .toList())
                .addNewPort()
                .withName(PORT_NAME)
                .withProtocol("TCP")
                .withPort(kind.port())
                .endPort()
                .build();
    }

    static String serviceKey(String name) {
        return "Service " + name;
    }

    /** Returns a key that identifies the object within its namespace. */
    static String kindAndName(HasMetadata object) {
        return object.getKind() + " " + object.getMetadata().getName();
    }

    /** Returns the version in the object's annotations, or empty if there is none. */
    static Optional<PublishedVersion> publishedVersion(HasMetadata object) {
        Map<String, String> annotations = object.getMetadata().getAnnotations();
        if (annotations == null
                || !annotations.containsKey(EPOCH_ANNOTATION)
                || !annotations.containsKey(REVISION_ANNOTATION)) {
            return Optional.empty();
        }
        try {
            return Optional.of(new PublishedVersion(
                    Long.parseLong(annotations.get(EPOCH_ANNOTATION)),
                    Long.parseLong(annotations.get(REVISION_ANNOTATION))));
        } catch (NumberFormatException e) {
            // The annotation was modified externally. Ignore it; it will be rewritten.
            return Optional.empty();
        }
    }

    /** Returns the parts of an object that are visible to clients. */
    static List<String> visibleContent(HasMetadata object) {
        return switch (object) {
            case EndpointSlice slice ->
                Stream.concat(
                                // The API returns null for an empty list.
                                Stream.ofNullable(slice.getEndpoints())
                                        .flatMap(List::stream)
                                        .flatMap(endpoint -> endpoint.getAddresses().stream()),
                                slice.getPorts().stream().map(port -> "port " + port.getPort()))
                        .toList();
            case Service service ->
                Stream.concat(
                                service.getSpec().getPorts().stream().map(port -> "port " + port.getPort()),
                                selector(service).entrySet().stream()
                                        .map(label -> "selector " + label.getKey() + "=" + label.getValue()))
                        .toList();
            default -> List.of(object.getKind());
        };
    }

    private static Map<String, String> selector(Service service) {
        Map<String, String> selector = service.getSpec().getSelector();
        return selector == null ? Map.of() : new TreeMap<>(selector);
    }

    /** Returns a copy of the object without endpoints. */
    static HasMetadata withoutEndpoints(HasMetadata object) {
        return object instanceof EndpointSlice slice
                ? new EndpointSliceBuilder(slice).withEndpoints(List.of()).build()
                : object;
    }

    /** Applies the fields that Holdfast manages to the existing object, and preserves all others. */
    static HasMetadata merge(HasMetadata existing, HasMetadata desired) {
        ObjectMeta meta = new ObjectMetaBuilder(existing.getMetadata())
                .addToLabels(desired.getMetadata().getLabels())
                .addToAnnotations(desired.getMetadata().getAnnotations())
                .build();
        if (existing instanceof Service service && desired instanceof Service desiredService) {
            return new ServiceBuilder(service)
                    .withMetadata(meta)
                    .editSpec()
                    .withPorts(desiredService.getSpec().getPorts())
                    .withSelector(Map.of())
                    .endSpec()
                    .build();
        }
        if (existing instanceof EndpointSlice slice && desired instanceof EndpointSlice desiredSlice) {
            return new EndpointSliceBuilder(slice)
                    .withMetadata(meta)
                    .withEndpoints(desiredSlice.getEndpoints())
                    .withPorts(desiredSlice.getPorts())
                    .build();
        }
        throw new IllegalArgumentException("cannot merge " + kindAndName(desired) + " into " + kindAndName(existing));
    }
}
