/** Measures how quickly region state changes reach the gateways. */
@NullMarked
package dev.holdfast.benchmarks.regions;

import org.jspecify.annotations.NullMarked;
