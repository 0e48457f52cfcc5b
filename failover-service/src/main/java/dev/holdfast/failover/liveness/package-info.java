/** Watches the gateways and the replicas of the control services. */
@NullMarked
package dev.holdfast.failover.liveness;

import org.jspecify.annotations.NullMarked;
