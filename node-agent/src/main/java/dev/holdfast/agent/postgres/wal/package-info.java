/** Reads WAL and timeline history, and limits the WAL that slots retain. */
@NullMarked
package dev.holdfast.agent.postgres.wal;

import org.jspecify.annotations.NullMarked;
