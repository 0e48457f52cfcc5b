/** The resource types of this service, and the queries and constraints on them. */
@NullMarked
package dev.holdfast.region.store;

import org.jspecify.annotations.NullMarked;
