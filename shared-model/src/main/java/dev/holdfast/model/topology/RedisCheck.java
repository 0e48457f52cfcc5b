package dev.holdfast.model.topology;

import static java.util.Objects.requireNonNullElse;

import java.util.Optional;

/**
 * The settings of a Redis check.
 *
 * @param role the required role; default: any
 */
public record RedisCheck(Optional<Role> role) {

    /** The role that a Redis server reports. */
    public enum Role {
        MASTER,
        REPLICA
    }

    @SuppressWarnings("OptionalAssignedToNull") // Jackson passes null for an absent field.
    public RedisCheck {
        role = requireNonNullElse(role, Optional.empty());
    }
}
