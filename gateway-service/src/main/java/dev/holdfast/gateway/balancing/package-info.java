/** Load balancing: selects the node of a cluster that receives the next request. */
@NullMarked
package dev.holdfast.gateway.balancing;

import org.jspecify.annotations.NullMarked;
