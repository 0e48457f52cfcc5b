/** Polls the agents of PostgreSQL nodes and sends commands to them. */
@NullMarked
package dev.holdfast.failover.agent;

import org.jspecify.annotations.NullMarked;
