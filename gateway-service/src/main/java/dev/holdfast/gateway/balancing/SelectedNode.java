package dev.holdfast.gateway.balancing;

import dev.holdfast.gateway.routing.RoutedCluster;
import dev.holdfast.gateway.routing.Target;
import java.net.URI;
import java.util.List;
import java.util.Map;
import org.springframework.cloud.client.ServiceInstance;

/**
 * A node selected for a request.
 *
 * @param cluster the cluster at the time of selection
 * @param panic whether the node was selected in panic mode
 * @param maxRequests maximum in-flight requests to the node, including this one
 * @param unreachable the nodes that could serve such a request if they accepted connections
 */
public record SelectedNode(
        RoutedCluster cluster, Target target, boolean panic, int maxRequests, List<Target> unreachable)
        implements ServiceInstance {

    @Override
    public String getInstanceId() {
        return target.id().value();
    }

    @Override
    public String getServiceId() {
        return cluster.id().value();
    }

    @Override
    public String getHost() {
        return target.address().urlHost();
    }

    @Override
    public int getPort() {
        return target.address().port();
    }

    @Override
    public boolean isSecure() {
        return false;
    }

    @Override
    public URI getUri() {
        return URI.create("http://" + target.address());
    }

    @Override
    public Map<String, String> getMetadata() {
        return Map.of("region", target.region().value(), "zone", target.zone().value());
    }
}
