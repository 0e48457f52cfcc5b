/** Reconciles the primaries of clusters: observes the nodes, decides, stores the decision and sends commands. */
@NullMarked
package dev.holdfast.failover.primary;

import org.jspecify.annotations.NullMarked;
