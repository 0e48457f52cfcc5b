/** Runs operations: persists each decision, performs its actions and collects their results. */
@NullMarked
package dev.holdfast.failover.runner;

import org.jspecify.annotations.NullMarked;
