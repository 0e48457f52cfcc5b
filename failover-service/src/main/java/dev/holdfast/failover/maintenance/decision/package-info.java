/** Pure decision logic for cluster operations, without clock access or I/O. */
@NullMarked
package dev.holdfast.failover.maintenance.decision;

import org.jspecify.annotations.NullMarked;
