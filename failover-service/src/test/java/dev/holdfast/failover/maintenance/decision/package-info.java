/** Tests of the decision logic for operations. */
@NullMarked
package dev.holdfast.failover.maintenance.decision;

import org.jspecify.annotations.NullMarked;
