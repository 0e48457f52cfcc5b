/** Admission control: limits a cluster's in-flight requests, and rejects low priorities first. */
@NullMarked
package dev.holdfast.gateway.forwarding.overload;

import org.jspecify.annotations.NullMarked;
