/** Publishes endpoints as selectorless Services whose EndpointSlices Holdfast manages. */
@NullMarked
package dev.holdfast.failover.publication.kubernetes;

import org.jspecify.annotations.NullMarked;
