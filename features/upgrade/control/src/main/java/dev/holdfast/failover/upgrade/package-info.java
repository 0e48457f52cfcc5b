/** Blue-green major upgrades of PostgreSQL, with a cutover and a rollback by logical replication. See ADR 72. */
@NullMarked
package dev.holdfast.failover.upgrade;

import org.jspecify.annotations.NullMarked;
