/** Determines client addresses, including those reported by trusted proxies. */
@NullMarked
package dev.holdfast.gateway.client;

import org.jspecify.annotations.NullMarked;
