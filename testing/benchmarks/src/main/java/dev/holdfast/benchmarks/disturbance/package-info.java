/** Checks that Holdfast does not fail over a primary that is only slow to respond. */
@NullMarked
package dev.holdfast.benchmarks.disturbance;

import org.jspecify.annotations.NullMarked;
