/** Fault injection: delays or aborts a percentage of a cluster's requests, for drills. */
@NullMarked
package dev.holdfast.gateway.fault;

import org.jspecify.annotations.NullMarked;
