/** Compares a new primary with one of its standbys, using the cluster's declared consistency checks. */
@NullMarked
package dev.holdfast.failover.consistency;

import org.jspecify.annotations.NullMarked;
