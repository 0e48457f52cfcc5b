/** Netty handlers for the connections to clients and nodes. */
@NullMarked
package dev.holdfast.gateway.http.transport;

import org.jspecify.annotations.NullMarked;
