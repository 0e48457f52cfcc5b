/** The benchmark of major upgrades. */
@NullMarked
package dev.holdfast.benchmarks.upgrade;

import org.jspecify.annotations.NullMarked;
