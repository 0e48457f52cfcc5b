/** Tests of the failover decision logic. */
@NullMarked
package dev.holdfast.failover.promotion;

import org.jspecify.annotations.NullMarked;
