/** Reports availability and incidents from the stored measurements, and evaluates objectives (ADR 70). */
@NullMarked
package dev.holdfast.health.availability;

import org.jspecify.annotations.NullMarked;
