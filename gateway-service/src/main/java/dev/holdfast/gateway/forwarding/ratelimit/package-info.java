/** Per-client rate limiting. */
@NullMarked
package dev.holdfast.gateway.forwarding.ratelimit;

import org.jspecify.annotations.NullMarked;
