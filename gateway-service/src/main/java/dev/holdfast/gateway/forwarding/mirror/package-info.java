/** Mirrors a cluster's requests to the nodes of another cluster. */
@NullMarked
package dev.holdfast.gateway.forwarding.mirror;

import org.jspecify.annotations.NullMarked;
