/** Notifies observers of failed requests, so that they check the affected nodes immediately. */
@NullMarked
package dev.holdfast.gateway.balancing.hints;

import org.jspecify.annotations.NullMarked;
