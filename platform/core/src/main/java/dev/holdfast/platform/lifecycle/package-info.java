/** Stops background threads. */
@NullMarked
package dev.holdfast.platform.lifecycle;

import org.jspecify.annotations.NullMarked;
