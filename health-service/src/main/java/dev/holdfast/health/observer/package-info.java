/** The identity and heartbeat of this observer, and its reaction to the loss of other observers. */
@NullMarked
package dev.holdfast.health.observer;

import org.jspecify.annotations.NullMarked;
