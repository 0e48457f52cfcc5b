/** Tests of webhook-managed clusters. */
@NullMarked
package dev.holdfast.failover.webhook;

import org.jspecify.annotations.NullMarked;
