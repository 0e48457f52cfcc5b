/** Tests of the operations API. */
@NullMarked
package dev.holdfast.failover.maintenance.api;

import org.jspecify.annotations.NullMarked;
