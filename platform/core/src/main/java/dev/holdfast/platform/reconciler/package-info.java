/** The runtime for control loops: a keyed work queue, batched leases, per-key backoff and metrics. */
@NullMarked
package dev.holdfast.platform.reconciler;

import org.jspecify.annotations.NullMarked;
