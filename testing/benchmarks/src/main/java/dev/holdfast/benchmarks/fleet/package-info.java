/** Measures the control services with many PostgreSQL clusters, whose agents are simulated. */
@NullMarked
package dev.holdfast.benchmarks.fleet;

import org.jspecify.annotations.NullMarked;
