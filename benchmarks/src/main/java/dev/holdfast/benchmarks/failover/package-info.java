/** Compares PostgreSQL clusters of Holdfast and Patroni: the cost of losing the primary, and the status commands. */
@NullMarked
package dev.holdfast.benchmarks.failover;

import org.jspecify.annotations.NullMarked;
