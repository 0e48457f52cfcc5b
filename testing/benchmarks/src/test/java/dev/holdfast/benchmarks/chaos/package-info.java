@NullMarked
package dev.holdfast.benchmarks.chaos;

import org.jspecify.annotations.NullMarked;
