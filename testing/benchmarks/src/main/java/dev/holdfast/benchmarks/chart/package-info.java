/** Random histories of Helm and kubectl commands. */
@NullMarked
package dev.holdfast.benchmarks.chart;

import org.jspecify.annotations.NullMarked;
