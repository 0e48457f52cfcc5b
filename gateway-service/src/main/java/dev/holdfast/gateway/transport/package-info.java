/** Netty handlers for the connections to clients and nodes. */
@NullMarked
package dev.holdfast.gateway.transport;

import org.jspecify.annotations.NullMarked;
