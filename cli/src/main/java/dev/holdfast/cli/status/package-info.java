/** The status of regions, clusters and nodes. */
@NullMarked
package dev.holdfast.cli.status;

import org.jspecify.annotations.NullMarked;
