/** Stores the last known good routing state on disk, so that the gateway can start while the store is unreachable. */
@NullMarked
package dev.holdfast.gateway.routing.snapshot;

import org.jspecify.annotations.NullMarked;
