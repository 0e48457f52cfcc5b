/** Tests of the operation reconciler in a simulated cluster on virtual time. */
@NullMarked
package dev.holdfast.failover.maintenance;

import org.jspecify.annotations.NullMarked;
