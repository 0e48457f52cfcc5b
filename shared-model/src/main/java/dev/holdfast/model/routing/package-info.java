/** Routing controls, which determine the regions that receive traffic, and the safety rules that constrain them. */
@NullMarked
package dev.holdfast.model.routing;

import org.jspecify.annotations.NullMarked;
