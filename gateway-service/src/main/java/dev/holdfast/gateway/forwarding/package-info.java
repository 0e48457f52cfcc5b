/** Forwards client requests to nodes: selects a node, sends the request, retries, and returns the response. */
@NullMarked
package dev.holdfast.gateway.forwarding;

import org.jspecify.annotations.NullMarked;
