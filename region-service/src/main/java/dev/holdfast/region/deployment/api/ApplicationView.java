package dev.holdfast.region.deployment.api;

import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.Revision;
import dev.holdfast.region.model.deployment.ApplicationSpec;

/**
 * An application and the state of its instances.
 *
 * @param id the ID of the application
 * @param version the revision of the last change, for use in {@code If-Match}
 * @param spec the declaration, which {@code PUT} accepts unchanged; secrets are masked
 * @param status the observed state
 */
public record ApplicationView(ClusterId id, Revision version, ApplicationSpec spec, ApplicationStatus status) {}
