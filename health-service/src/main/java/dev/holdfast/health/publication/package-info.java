/** Publishes opinions and the resulting verdicts to the store. */
@NullMarked
package dev.holdfast.health.publication;

import org.jspecify.annotations.NullMarked;
