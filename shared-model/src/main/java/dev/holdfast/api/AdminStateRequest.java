package dev.holdfast.api;

import dev.holdfast.model.topology.AdminState;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Size;
import java.util.Optional;

/**
 * A request to set the admin state of a node.
 *
 * @param reason recorded in the journal
 */
public record AdminStateRequest(@NotNull AdminState adminState, Optional<@Size(max = 500) String> reason) {}
