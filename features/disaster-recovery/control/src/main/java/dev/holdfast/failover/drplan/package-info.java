/** Runs disaster recovery plans and assesses their readiness. */
@NullMarked
package dev.holdfast.failover.drplan;

import org.jspecify.annotations.NullMarked;
