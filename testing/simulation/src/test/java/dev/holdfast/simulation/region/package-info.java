/** Regions with an application, users, operators and faults, in simulated time. */
@NullMarked
package dev.holdfast.simulation.region;

import org.jspecify.annotations.NullMarked;
