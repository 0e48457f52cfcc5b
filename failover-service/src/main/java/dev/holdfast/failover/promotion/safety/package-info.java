/** Decides whether a primary is lost, and which standby can be promoted without losing acknowledged writes. */
@NullMarked
package dev.holdfast.failover.promotion.safety;

import org.jspecify.annotations.NullMarked;
