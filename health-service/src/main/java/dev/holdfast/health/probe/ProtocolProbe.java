package dev.holdfast.health.probe;

import reactor.core.publisher.Mono;

/** Checks a node over one protocol. */
@FunctionalInterface
interface ProtocolProbe {

    /**
     * Checks the node once on subscription. The caller applies the timeout. Connection failures are signaled as errors,
     * and an empty result is inconclusive.
     *
     * @param state records the progress of the check, and says whether a connection may be reused
     */
    Mono<ProbeOutput> execute(CheckTarget target, ConnectionState state);
}
