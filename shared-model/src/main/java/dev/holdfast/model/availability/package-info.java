/** Measurements of availability, and outages. */
@NullMarked
package dev.holdfast.model.availability;

import org.jspecify.annotations.NullMarked;
