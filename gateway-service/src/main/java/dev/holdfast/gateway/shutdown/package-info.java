/** Moves clients to other gateways before this one closes its ports. */
@NullMarked
package dev.holdfast.gateway.shutdown;

import org.jspecify.annotations.NullMarked;
