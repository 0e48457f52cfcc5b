/** Derives availability, outages and burn rates from observations. Free of side effects. */
@NullMarked
package dev.holdfast.failover.availability.decision;

import org.jspecify.annotations.NullMarked;
