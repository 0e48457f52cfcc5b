/** Tests of the operations API. */
@NullMarked
package dev.holdfast.failover.command;

import org.jspecify.annotations.NullMarked;
