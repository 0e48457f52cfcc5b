/** The primary of a replicated cluster, its failover state, and the durability guarantee of its writes. */
@NullMarked
package dev.holdfast.model.replication;

import org.jspecify.annotations.NullMarked;
