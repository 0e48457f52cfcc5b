/** Tests of the decision logic for operations. */
@NullMarked
package dev.holdfast.failover.operation;

import org.jspecify.annotations.NullMarked;
