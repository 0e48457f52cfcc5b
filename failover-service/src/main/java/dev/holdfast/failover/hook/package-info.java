/** Calls failover hooks with timeouts, concurrently with the commands sent to nodes. */
@NullMarked
package dev.holdfast.failover.hook;

import org.jspecify.annotations.NullMarked;
