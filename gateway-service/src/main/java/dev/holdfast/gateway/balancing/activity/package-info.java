/** Per-node statistics of this gateway: in-flight requests, observed failures and ejections. */
@NullMarked
package dev.holdfast.gateway.balancing.activity;

import org.jspecify.annotations.NullMarked;
