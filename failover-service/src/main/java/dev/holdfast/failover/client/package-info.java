/** Clients for the other services, the gateways and hooks. Every request has a timeout. */
@NullMarked
package dev.holdfast.failover.client;

import org.jspecify.annotations.NullMarked;
