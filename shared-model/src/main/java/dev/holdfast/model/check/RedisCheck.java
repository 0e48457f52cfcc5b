package dev.holdfast.model.check;

import java.util.Optional;

/**
 * The settings of a Redis check.
 *
 * @param role required replication role. Defaults to any.
 */
public record RedisCheck(Optional<Role> role) {

    /** The role that a Redis server reports. */
    public enum Role {
        MASTER,
        REPLICA
    }
}
