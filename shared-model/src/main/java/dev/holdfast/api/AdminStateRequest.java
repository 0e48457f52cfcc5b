package dev.holdfast.api;

import dev.holdfast.model.topology.AdminState;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Size;
import java.util.Optional;

/**
 * A request to set the admin state of a node.
 *
 * @param adminState administrative state. {@code ENABLED} may receive traffic, {@code DRAINING} only finishes in-flight
 *     requests, and {@code MAINTENANCE} is out of service.
 * @param reason reason, recorded in the journal
 */
public record AdminStateRequest(@NotNull AdminState adminState, Optional<@Size(max = 500) String> reason) {}
