/** The API for starting, monitoring, confirming and canceling operations. */
@NullMarked
package dev.holdfast.failover.command;

import org.jspecify.annotations.NullMarked;
