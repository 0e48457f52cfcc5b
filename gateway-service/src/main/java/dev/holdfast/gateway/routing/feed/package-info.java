/** The client of the routing feed, which is the only source of the routing state on a gateway. */
@NullMarked
package dev.holdfast.gateway.routing.feed;

import org.jspecify.annotations.NullMarked;
