/** Decides whether a node's failures count while a dependency of its cluster is down. Has no side effects. */
@NullMarked
package dev.holdfast.health.dependency;

import org.jspecify.annotations.NullMarked;
