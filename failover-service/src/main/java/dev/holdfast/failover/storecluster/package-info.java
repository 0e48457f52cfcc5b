/** Runs the state store itself as a PostgreSQL cluster with automatic failover (ADR 52). */
@NullMarked
package dev.holdfast.failover.storecluster;

import org.jspecify.annotations.NullMarked;
