/** Backups, their verification and retention, snapshots, and the configuration of WAL archiving. */
@NullMarked
package dev.holdfast.failover.backup;

import org.jspecify.annotations.NullMarked;
