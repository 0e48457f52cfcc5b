/** Declarations of how an active-passive cluster fails over. */
@NullMarked
package dev.holdfast.model.policy;

import org.jspecify.annotations.NullMarked;
