/** Measures how the gateway scales with many routes and nodes. */
@NullMarked
package dev.holdfast.benchmarks.routes;

import org.jspecify.annotations.NullMarked;
