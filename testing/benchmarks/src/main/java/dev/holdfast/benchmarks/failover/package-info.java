/** Compares PostgreSQL clusters of Holdfast and Patroni: the cost of losing the primary, of idling, and of a status command. */
@NullMarked
package dev.holdfast.benchmarks.failover;

import org.jspecify.annotations.NullMarked;
