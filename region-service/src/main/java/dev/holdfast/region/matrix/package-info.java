/** Latency, reachability and replication lag between regions. */
@NullMarked
package dev.holdfast.region.matrix;

import org.jspecify.annotations.NullMarked;
