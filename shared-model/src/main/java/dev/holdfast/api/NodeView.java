package dev.holdfast.api;

import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.id.Revision;
import dev.holdfast.model.topology.NodeSpec;

/**
 * A node and its state.
 *
 * @param id the ID of the node
 * @param version the revision of the last change, for use in {@code If-Match}
 * @param spec the declaration, which {@code PUT} accepts unchanged; it omits {@code adminState}, which {@code PUT}
 *     then keeps
 * @param status the observed state
 */
public record NodeView(NodeId id, Revision version, NodeSpec spec, NodeStatus status) {}
