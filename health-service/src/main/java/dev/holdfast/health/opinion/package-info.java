/** Derives an observer's opinion of a node from its checks. Has no side effects. */
@NullMarked
package dev.holdfast.health.opinion;

import org.jspecify.annotations.NullMarked;
