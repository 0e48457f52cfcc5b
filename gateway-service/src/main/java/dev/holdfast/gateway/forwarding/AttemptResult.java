package dev.holdfast.gateway.forwarding;

import dev.holdfast.gateway.balancing.retry.AttemptFailure;
import java.util.Optional;

/**
 * The end of an attempt's wait for response headers.
 *
 * @param failure empty if the response can be forwarded to the client
 */
record AttemptResult(Attempt attempt, Optional<AttemptFailure> failure) {}
