/** Restores a cluster from a backup repository, in place or as its first database. */
@NullMarked
package dev.holdfast.failover.restore;

import org.jspecify.annotations.NullMarked;
