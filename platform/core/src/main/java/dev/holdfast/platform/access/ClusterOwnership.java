package dev.holdfast.platform.access;

import dev.holdfast.model.id.ClusterId;
import dev.holdfast.platform.store.StateView;
import java.util.Optional;
import java.util.function.BiFunction;

/**
 * Finds the cluster of a resource. Declare it as a bean to open the paths {@code /api/v1/COLLECTION/ID/**} to the callers
 * who may access that cluster.
 *
 * @param cluster returns empty if the resource does not exist or has no cluster; may throw
 *     {@link IllegalArgumentException} for a malformed ID
 */
public record ClusterOwnership(String collection, BiFunction<StateView, String, Optional<ClusterId>> cluster) {}
