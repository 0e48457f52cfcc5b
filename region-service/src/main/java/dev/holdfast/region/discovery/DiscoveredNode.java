package dev.holdfast.region.discovery;

import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.network.Endpoint;
import dev.holdfast.region.deployment.kubernetes.KubernetesLabels;
import io.fabric8.kubernetes.api.model.ObjectReference;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointConditions;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointPort;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSlice;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * An endpoint of a Kubernetes Service, represented as a node.
 *
 * @param zone the zone that Kubernetes reports, if any
 * @param release the number of the deployment that created the pod, if any
 * @param terminating whether the pod is terminating and only finishes in-flight requests
 */
record DiscoveredNode(
        NodeId id, Endpoint address, Optional<String> zone, Optional<String> release, boolean terminating) {

    /** Returns the endpoints of a slice, or none if the slice has no TCP port or lists names instead of addresses. */
    static List<DiscoveredNode> fromSlice(EndpointSlice slice) {
        Optional<Integer> port = Stream.ofNullable(slice.getPorts())
                .flatMap(List::stream)
                .filter(each -> each.getPort() != null && !"UDP".equals(each.getProtocol()))
                .min(Comparator.comparing(each -> !"http".equals(each.getName())))
                .map(EndpointPort::getPort);
        Optional<String> release = Optional.ofNullable(slice.getMetadata().getLabels())
                .map(labels -> labels.get(KubernetesLabels.RELEASE));
        if (port.isEmpty() || slice.getEndpoints() == null || "FQDN".equals(slice.getAddressType())) {
            return List.of();
        }
        return slice.getEndpoints().stream()
                .filter(endpoint -> !endpoint.getAddresses().isEmpty())
                .map(endpoint -> fromEndpoint(endpoint, port.get(), release))
                .toList();
    }

    private static DiscoveredNode fromEndpoint(
            io.fabric8.kubernetes.api.model.discovery.v1.Endpoint endpoint, int port, Optional<String> release) {
        String address = endpoint.getAddresses().getFirst();
        String name = Optional.ofNullable(endpoint.getTargetRef())
                .map(ObjectReference::getName)
                .orElse(address);
        boolean terminating = Optional.ofNullable(endpoint.getConditions())
                .map(EndpointConditions::getTerminating)
                .orElse(false);
        return new DiscoveredNode(
                KubernetesLabels.nodeIdForPod(name),
                new Endpoint(address, port),
                Optional.ofNullable(endpoint.getZone()),
                release,
                terminating);
    }
}
