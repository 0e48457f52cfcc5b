/** The REST API of backups and database snapshots. */
@NullMarked
package dev.holdfast.failover.backup.api;

import org.jspecify.annotations.NullMarked;
