/** Tests of node synchronization. */
@NullMarked
package dev.holdfast.region.synchronization;

import org.jspecify.annotations.NullMarked;
