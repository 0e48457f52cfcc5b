/** The topology API: declares and reads regions, clusters and nodes. */
@NullMarked
package dev.holdfast.region.topology;

import org.jspecify.annotations.NullMarked;
