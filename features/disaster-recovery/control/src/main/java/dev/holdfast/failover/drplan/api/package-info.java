/** Serves {@code /api/v1/dr-plans}. */
@NullMarked
package dev.holdfast.failover.drplan.api;

import org.jspecify.annotations.NullMarked;
