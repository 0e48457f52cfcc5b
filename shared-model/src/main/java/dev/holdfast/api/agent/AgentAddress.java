package dev.holdfast.api.agent;

import dev.holdfast.api.access.Scope;
import dev.holdfast.model.deployment.HostId;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.network.Endpoint;
import dev.holdfast.model.topology.Node;

/**
 * Where an agent is declared to listen, and which agent must be there. Every request names that agent in a header, and
 * carries a token that no other cluster or host accepts, so a wrong address reaches nothing. See ADR 79.
 */
public sealed interface AgentAddress {

    /** The header with the value {@code CLUSTER/NODE} for the agent of a PostgreSQL node. */
    String NODE_HEADER = "Holdfast-Node";

    /** The header with the ID of an application host. */
    String HOST_HEADER = "Holdfast-Host";

    Endpoint endpoint();

    /** Returns the name of the header that has the {@link #identity}. */
    String header();

    String identity();

    /** Returns the scope of the token that the agent accepts. */
    Scope scope();

    /** Returns the token for this agent's cluster or host. */
    String deriveToken(String serviceToken);

    /** The agent of a PostgreSQL node. */
    record OfNode(ClusterId cluster, NodeId node, Endpoint endpoint) implements AgentAddress {

        /** @throws java.util.NoSuchElementException if the node has no agent */
        public OfNode(Node node) {
            this(node.cluster(), node.id(), node.failover().agent().orElseThrow());
        }

        public static String identityOf(ClusterId cluster, NodeId node) {
            return cluster + "/" + node;
        }

        @Override
        public String header() {
            return NODE_HEADER;
        }

        @Override
        public String identity() {
            return identityOf(cluster, node);
        }

        @Override
        public Scope scope() {
            return Scope.NODE_CONTROL;
        }

        @Override
        public String deriveToken(String serviceToken) {
            return scope().deriveToken(cluster.value(), serviceToken);
        }
    }

    /** The agent of an application host. */
    record OfHost(HostId host, Endpoint endpoint) implements AgentAddress {

        @Override
        public String header() {
            return HOST_HEADER;
        }

        @Override
        public String identity() {
            return host.value();
        }

        @Override
        public Scope scope() {
            return Scope.HOST_CONTROL;
        }

        @Override
        public String deriveToken(String serviceToken) {
            return scope().deriveToken(host.value(), serviceToken);
        }
    }
}
