/** The API for starting, monitoring, confirming and canceling operations. */
@NullMarked
package dev.holdfast.failover.maintenance.api;

import org.jspecify.annotations.NullMarked;
