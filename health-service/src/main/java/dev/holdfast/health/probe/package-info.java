/** Runs and schedules health checks of nodes over the network. */
@NullMarked
package dev.holdfast.health.probe;

import org.jspecify.annotations.NullMarked;
