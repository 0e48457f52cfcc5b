/** The agent's part of a major upgrade: guards, logical replication, data comparison and fencing. See ADR 72. */
@NullMarked
package dev.holdfast.agent.upgrade;

import org.jspecify.annotations.NullMarked;
