/** Settings for publishing the endpoints of a cluster outside the gateways. */
@NullMarked
package dev.holdfast.model.publication;

import org.jspecify.annotations.NullMarked;
