/** The REST API for inspecting primaries and requesting failovers, switchovers and pauses. */
@NullMarked
package dev.holdfast.failover.primary.api;

import org.jspecify.annotations.NullMarked;
