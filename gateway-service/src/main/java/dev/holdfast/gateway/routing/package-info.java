/** Maps requests to clusters, as a pure function of the routing state. */
@NullMarked
package dev.holdfast.gateway.routing;

import org.jspecify.annotations.NullMarked;
