/** API tests of region-service, on the in-memory store. */
@NullMarked
package dev.holdfast.region;

import org.jspecify.annotations.NullMarked;
