package dev.holdfast.api;

import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.Revision;
import dev.holdfast.model.topology.ClusterSpec;

/**
 * A cluster and the state of its nodes and its primary.
 *
 * @param id the ID of the cluster
 * @param version the revision of the last change, for use in {@code If-Match}
 * @param spec the declaration, which {@code PUT} accepts unchanged; secrets are masked
 * @param status the observed state
 */
public record ClusterView(ClusterId id, Revision version, ClusterSpec spec, ClusterStatus status) {}
