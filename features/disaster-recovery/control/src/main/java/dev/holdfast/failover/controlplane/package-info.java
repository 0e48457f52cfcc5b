/** Export and import of control-plane snapshots. */
@NullMarked
package dev.holdfast.failover.controlplane;

import org.jspecify.annotations.NullMarked;
