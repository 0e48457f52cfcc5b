/** Discovers nodes from Kubernetes endpoints. */
@NullMarked
package dev.holdfast.region.discovery;

import org.jspecify.annotations.NullMarked;
