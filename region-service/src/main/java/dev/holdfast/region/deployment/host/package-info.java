/** HTTP clients for host agents. */
@NullMarked
package dev.holdfast.region.deployment.host;

import org.jspecify.annotations.NullMarked;
