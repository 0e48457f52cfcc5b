/** Operation steps that poll node agents, such as those that run backup jobs. */
@NullMarked
package dev.holdfast.failover.job;

import org.jspecify.annotations.NullMarked;
