/** Prunes expired data from the store. */
@NullMarked
package dev.holdfast.region.retention;

import org.jspecify.annotations.NullMarked;
