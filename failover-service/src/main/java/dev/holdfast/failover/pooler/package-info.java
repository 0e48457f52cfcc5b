/** Pauses PgBouncer during a switchover, and resumes it afterward. See ADR 54. */
@NullMarked
package dev.holdfast.failover.pooler;

import org.jspecify.annotations.NullMarked;
