/** Runs drills of DR plans, on demand and on schedules. */
@NullMarked
package dev.holdfast.failover.drill;

import org.jspecify.annotations.NullMarked;
