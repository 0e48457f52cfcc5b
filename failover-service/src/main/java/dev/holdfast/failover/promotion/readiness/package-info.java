/** Predicts whether a failover would succeed now, and after the loss of a zone or region. */
@NullMarked
package dev.holdfast.failover.promotion.readiness;

import org.jspecify.annotations.NullMarked;
