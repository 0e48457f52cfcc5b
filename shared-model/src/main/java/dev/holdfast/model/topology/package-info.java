/** Regions, clusters and nodes. */
@NullMarked
package dev.holdfast.model.topology;

import org.jspecify.annotations.NullMarked;
