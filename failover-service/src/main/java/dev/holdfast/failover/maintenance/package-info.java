/** Drains, maintenance and restarts of nodes, run by the operation engine. */
@NullMarked
package dev.holdfast.failover.maintenance;

import org.jspecify.annotations.NullMarked;
