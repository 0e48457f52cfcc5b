/** Decides and stores when the spares of N+1 clusters serve traffic. */
@NullMarked
package dev.holdfast.failover.spare;

import org.jspecify.annotations.NullMarked;
