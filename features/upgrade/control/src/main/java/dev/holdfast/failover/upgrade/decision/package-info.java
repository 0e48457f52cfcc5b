/** The state of a major upgrade, and the decisions about it. Pure. */
@NullMarked
package dev.holdfast.failover.upgrade.decision;

import org.jspecify.annotations.NullMarked;
