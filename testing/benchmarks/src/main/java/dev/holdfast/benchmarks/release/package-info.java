/** Measures the harm that bad releases do before a deployment stops them. */
@NullMarked
package dev.holdfast.benchmarks.release;

import org.jspecify.annotations.NullMarked;
