/** A shared HTTP cache (RFC 9111) that stores and serves the cacheable responses of nodes. */
@NullMarked
package dev.holdfast.gateway.forwarding.cache;

import org.jspecify.annotations.NullMarked;
