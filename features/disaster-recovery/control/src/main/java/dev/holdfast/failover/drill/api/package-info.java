/** Serves {@code /api/v1/drills}. */
@NullMarked
package dev.holdfast.failover.drill.api;

import org.jspecify.annotations.NullMarked;
