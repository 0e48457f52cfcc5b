package dev.holdfast.model.check;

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
}
