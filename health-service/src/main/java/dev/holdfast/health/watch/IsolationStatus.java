package dev.holdfast.health.watch;

import java.time.Instant;

/**
 * Whether this observer considers itself isolated.
 *
 * @param failing number of failing nodes when the status changed
 * @param total number of nodes that it considered UP
 * @param since the time on this observer's clock
 */
public record IsolationStatus(boolean isolated, int failing, int total, Instant since) {}
