/** The region-service: topology, journal, deployments and evacuations. */
@NullMarked
package dev.holdfast.region;

import org.jspecify.annotations.NullMarked;
