/** Operator actions on a cluster's traffic that are not part of its declaration: fault injection and cache purges. */
@NullMarked
package dev.holdfast.model.traffic;

import org.jspecify.annotations.NullMarked;
