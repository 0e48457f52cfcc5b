/** Control loops that run on one region-service replica at a time. */
@NullMarked
package dev.holdfast.region.lease;

import org.jspecify.annotations.NullMarked;
