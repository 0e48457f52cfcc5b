/**
 * Admits joining nodes to traffic after they pass their health checks and the synchronization hook of their cluster.
 */
@NullMarked
package dev.holdfast.region.synchronization;

import org.jspecify.annotations.NullMarked;
