/** Plans changes between failovers: the synchronous quorum, parameters, restarts, drift and rejoining nodes. */
@NullMarked
package dev.holdfast.failover.promotion.reconfiguration;

import org.jspecify.annotations.NullMarked;
