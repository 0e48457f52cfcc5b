/** Applications that run on the nodes of a cluster, and the deployment of their releases. */
@NullMarked
package dev.holdfast.region.model.deployment;

import org.jspecify.annotations.NullMarked;
