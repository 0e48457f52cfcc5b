/** Measures the write outage and data loss of a PostgreSQL cluster when its primary fails. */
@NullMarked
package dev.holdfast.benchmarks.failover;

import org.jspecify.annotations.NullMarked;
