package dev.holdfast.failover.agent;

import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.network.Endpoint;
import dev.holdfast.model.topology.FailoverTraits;
import dev.holdfast.model.topology.Node;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The configured agent and PostgreSQL endpoints of a cluster's nodes. */
public record NodeAddresses(Map<NodeId, Endpoint> agents, Map<NodeId, Endpoint> servers) {

    public NodeAddresses {
        agents = Map.copyOf(agents);
        servers = Map.copyOf(servers);
    }

    public static NodeAddresses of(List<Node> nodes) {
        Map<NodeId, Endpoint> agents = new HashMap<>();
        Map<NodeId, Endpoint> servers = new HashMap<>();
        for (Node node : nodes) {
            FailoverTraits traits = node.failover();
            traits.agent().ifPresent(agent -> agents.put(node.id(), agent));
            servers.put(node.id(), node.address());
        }
        return new NodeAddresses(agents, servers);
    }

    Optional<Endpoint> agentOf(NodeId node) {
        return Optional.ofNullable(agents.get(node));
    }

    Optional<Endpoint> postgresOf(NodeId node) {
        return Optional.ofNullable(servers.get(node));
    }
}
