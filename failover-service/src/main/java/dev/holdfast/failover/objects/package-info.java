/** Sends declared roles, databases and access rules to the agents, and records the results. */
@NullMarked
package dev.holdfast.failover.objects;

import org.jspecify.annotations.NullMarked;
