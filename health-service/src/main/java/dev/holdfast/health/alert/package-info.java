/** Evaluates the built-in alert rules. See ADR 48. */
@NullMarked
package dev.holdfast.health.alert;

import org.jspecify.annotations.NullMarked;
