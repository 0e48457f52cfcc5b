/**
 * Works around defects and limitations of Netty and Reactor Netty. {@code WorkaroundsStillNeededTest} checks the plain
 * libraries, and fails when an upgrade makes a workaround unnecessary.
 */
@NullMarked
package dev.holdfast.gateway.http.workaround;

import org.jspecify.annotations.NullMarked;
