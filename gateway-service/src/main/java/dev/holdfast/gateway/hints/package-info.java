/** Notifies observers of failed requests, so that they check the affected nodes immediately. */
@NullMarked
package dev.holdfast.gateway.hints;

import org.jspecify.annotations.NullMarked;
