/** Publishes cluster endpoints outside the gateways, concurrently with failovers and without ever blocking them. */
@NullMarked
package dev.holdfast.failover.publication;

import org.jspecify.annotations.NullMarked;
