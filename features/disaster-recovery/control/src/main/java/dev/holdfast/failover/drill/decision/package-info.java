/** Plans drills, decides their steps and builds their reports. Pure. */
@NullMarked
package dev.holdfast.failover.drill.decision;

import org.jspecify.annotations.NullMarked;
