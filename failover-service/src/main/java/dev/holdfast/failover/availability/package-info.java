/** Measures the availability of clusters, and records their outages (ADR 70). */
@NullMarked
package dev.holdfast.failover.availability;

import org.jspecify.annotations.NullMarked;
