/** The inputs and outputs of the failover decider. */
@NullMarked
package dev.holdfast.failover.promotion.model;

import org.jspecify.annotations.NullMarked;
