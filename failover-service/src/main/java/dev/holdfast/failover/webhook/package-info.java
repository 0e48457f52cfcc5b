/** Connects the failover engine to any service that can be fenced and promoted over HTTP. */
@NullMarked
package dev.holdfast.failover.webhook;

import org.jspecify.annotations.NullMarked;
