/** Tests the resource types of this service. */
@NullMarked
package dev.holdfast.region.store;

import org.jspecify.annotations.NullMarked;
