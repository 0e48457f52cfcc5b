package dev.holdfast.health.probe;

import dev.holdfast.model.health.ProbeResult;
import java.time.Duration;
import reactor.core.publisher.Mono;

/** Runs a single health check. */
@FunctionalInterface
public interface Prober {

    /**
     * Checks the target once on subscription, and completes within {@link #timeoutOf}. Never blocks or signals an
     * error: failures are results. Empty if the check is inconclusive.
     */
    Mono<ProbeResult> probe(CheckTarget target);

    /** Like {@link #probe}, but a success also proves that the node accepts new connections. */
    default Mono<ProbeResult> probeOnNewConnection(CheckTarget target) {
        return probe(target);
    }

    /** Notes that this observer was down for so long before it started, so that it has missed heartbeats. */
    default void recordDowntime(Duration downtime) {}

    /** Returns the timeout of a check of the target that starts now. */
    default Duration timeoutOf(CheckTarget target) {
        return target.check().timeout();
    }
}
