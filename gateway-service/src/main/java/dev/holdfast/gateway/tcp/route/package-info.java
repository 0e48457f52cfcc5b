/** Derives the TCP ports to open and their allowed targets, as pure functions of the routing state. */
@NullMarked
package dev.holdfast.gateway.tcp.route;

import org.jspecify.annotations.NullMarked;
