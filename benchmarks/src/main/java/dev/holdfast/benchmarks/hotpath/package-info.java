/** JMH benchmarks of the per-request and per-check hot paths. */
@NullMarked
package dev.holdfast.benchmarks.hotpath;

import org.jspecify.annotations.NullMarked;
