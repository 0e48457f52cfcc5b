/**
 * Detects that an observer is partitioned from the nodes, as opposed to the nodes having failed. Has no side effects.
 */
@NullMarked
package dev.holdfast.health.isolation;

import org.jspecify.annotations.NullMarked;
