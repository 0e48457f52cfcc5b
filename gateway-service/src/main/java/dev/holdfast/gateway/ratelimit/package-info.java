/** Per-client rate limiting. */
@NullMarked
package dev.holdfast.gateway.ratelimit;

import org.jspecify.annotations.NullMarked;
