/** Runs a gateway without the other services, which the benchmark simulates. */
@NullMarked
package dev.holdfast.benchmarks.alone;

import org.jspecify.annotations.NullMarked;
