/** The parts of a deployment that region-service and host agents exchange. */
@NullMarked
package dev.holdfast.model.deployment;

import org.jspecify.annotations.NullMarked;
