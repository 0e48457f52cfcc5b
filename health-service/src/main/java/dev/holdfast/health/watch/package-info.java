/** Tracks this observer's opinion on every node, based on its checks. */
@NullMarked
package dev.holdfast.health.watch;

import org.jspecify.annotations.NullMarked;
