package dev.holdfast.failover.agent;

import dev.holdfast.api.agent.AgentAddress;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.network.Endpoint;
import dev.holdfast.model.topology.Node;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The configured agent and PostgreSQL endpoints of a cluster's nodes. */
public record NodeAddresses(Map<NodeId, AgentAddress> agents, Map<NodeId, Endpoint> servers) {

    public NodeAddresses {
        agents = Map.copyOf(agents);
        servers = Map.copyOf(servers);
    }

    public static NodeAddresses of(ClusterId cluster, Map<NodeId, Endpoint> agents, Map<NodeId, Endpoint> servers) {
        Map<NodeId, AgentAddress> named = new HashMap<>();
        agents.forEach((node, endpoint) -> named.put(node, new AgentAddress.OfNode(cluster, node, endpoint)));
        return new NodeAddresses(named, servers);
    }

    public static NodeAddresses of(List<Node> nodes) {
        Map<NodeId, AgentAddress> agents = new HashMap<>();
        Map<NodeId, Endpoint> servers = new HashMap<>();
        for (Node node : nodes) {
            node.failover().agent().ifPresent(_ -> agents.put(node.id(), new AgentAddress.OfNode(node)));
            servers.put(node.id(), node.address());
        }
        return new NodeAddresses(agents, servers);
    }

    Optional<AgentAddress> agentOf(NodeId node) {
        return Optional.ofNullable(agents.get(node));
    }

    Optional<Endpoint> postgresOf(NodeId node) {
        return Optional.ofNullable(servers.get(node));
    }
}
