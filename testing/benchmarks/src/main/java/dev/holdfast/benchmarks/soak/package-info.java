/** Checks that an installation and a busy gateway do not leak resources under a long, mixed workload. */
@NullMarked
package dev.holdfast.benchmarks.soak;

import org.jspecify.annotations.NullMarked;
