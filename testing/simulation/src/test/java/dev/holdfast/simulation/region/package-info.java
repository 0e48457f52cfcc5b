/** Simulates regions with an application, load, operators and faults, in virtual time. */
@NullMarked
package dev.holdfast.simulation.region;

import org.jspecify.annotations.NullMarked;
