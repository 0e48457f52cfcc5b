package dev.holdfast.region.deployment.api;

import dev.holdfast.model.deployment.HostId;
import dev.holdfast.model.id.Revision;

/**
 * A host and the state of its instances.
 *
 * @param id the ID of the host
 * @param version the revision of the last change, for use in {@code If-Match}
 * @param spec the declaration, which {@code PUT} accepts unchanged
 * @param status the observed state
 */
public record HostView(HostId id, Revision version, HostSpec spec, HostStatus status) {}
