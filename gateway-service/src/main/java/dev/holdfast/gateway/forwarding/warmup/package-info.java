/** Warms up the JVM with synthetic requests before the data plane accepts traffic. */
@NullMarked
package dev.holdfast.gateway.forwarding.warmup;

import org.jspecify.annotations.NullMarked;
