/** Validates DR plans and decides their steps and readiness. Pure. */
@NullMarked
package dev.holdfast.failover.drplan.decision;

import org.jspecify.annotations.NullMarked;
