/** Measures the clocks of PostgreSQL nodes against the store's, and records when a primary's was wrong. */
@NullMarked
package dev.holdfast.failover.clock;

import org.jspecify.annotations.NullMarked;
