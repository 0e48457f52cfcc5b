/**
 * Decides failovers and switchovers of a PostgreSQL primary as a pure function of a snapshot, without clocks or I/O.
 */
@NullMarked
package dev.holdfast.failover.promotion;

import org.jspecify.annotations.NullMarked;
