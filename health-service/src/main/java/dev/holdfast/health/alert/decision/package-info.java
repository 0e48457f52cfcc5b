/** Decides which alerts fire and resolve, without I/O. */
@NullMarked
package dev.holdfast.health.alert.decision;

import org.jspecify.annotations.NullMarked;
