/** Site loss and seeded random faults on a three-site installation. */
@NullMarked
package dev.holdfast.benchmarks.chaos;

import org.jspecify.annotations.NullMarked;
