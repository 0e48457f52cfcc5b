/** Measures the cost of health checks. */
@NullMarked
package dev.holdfast.benchmarks.probes;

import org.jspecify.annotations.NullMarked;
