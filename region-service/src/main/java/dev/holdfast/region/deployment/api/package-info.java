/** Applications, the hosts that run them, and their deployments. */
@NullMarked
package dev.holdfast.region.deployment.api;

import org.jspecify.annotations.NullMarked;
