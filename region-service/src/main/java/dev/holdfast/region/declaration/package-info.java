/** Validates topology declarations and computes the changes that they cause. Pure: all inputs are arguments. */
@NullMarked
package dev.holdfast.region.declaration;

import org.jspecify.annotations.NullMarked;
