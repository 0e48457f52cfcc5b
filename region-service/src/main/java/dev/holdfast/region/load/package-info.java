/** Measures the load and capacity of clusters in each region. */
@NullMarked
package dev.holdfast.region.load;

import org.jspecify.annotations.NullMarked;
