/** Derives the status and the conditions of declared resources from the stored state. */
@NullMarked
package dev.holdfast.region.status;

import org.jspecify.annotations.NullMarked;
