/** The client for the jobs of node agents, such as backups and restores. */
@NullMarked
package dev.holdfast.failover.job;

import org.jspecify.annotations.NullMarked;
