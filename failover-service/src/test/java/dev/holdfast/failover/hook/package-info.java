/** Tests of failover hooks. */
@NullMarked
package dev.holdfast.failover.hook;

import org.jspecify.annotations.NullMarked;
