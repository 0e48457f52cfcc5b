/** The state of the store cluster, and the inputs of decisions about it. */
@NullMarked
package dev.holdfast.failover.storecluster.decision;

import org.jspecify.annotations.NullMarked;
