/** Publishes the measurements of a control service replica, from which health-service derives alerts. */
@NullMarked
package dev.holdfast.platform.signal;

import org.jspecify.annotations.NullMarked;
