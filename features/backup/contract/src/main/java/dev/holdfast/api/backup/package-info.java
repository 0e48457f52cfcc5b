/** The API through which failover-service runs backups and restores on PostgreSQL agents. */
@NullMarked
package dev.holdfast.api.backup;

import org.jspecify.annotations.NullMarked;
