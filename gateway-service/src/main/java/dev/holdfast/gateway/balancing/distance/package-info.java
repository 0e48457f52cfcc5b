/** Measures the latency from this gateway to each region. */
@NullMarked
package dev.holdfast.gateway.balancing.distance;

import org.jspecify.annotations.NullMarked;
