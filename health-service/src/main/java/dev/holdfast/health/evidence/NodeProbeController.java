package dev.holdfast.health.evidence;

import dev.holdfast.api.NodeProbeApi;
import dev.holdfast.api.problem.ProblemCode;
import dev.holdfast.api.problem.ProblemException;
import dev.holdfast.health.observer.LocalObserver;
import dev.holdfast.model.health.ProbeResult;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.platform.store.ClusterStateStore;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.tags.Tag;
import java.time.Duration;
import java.util.concurrent.TimeoutException;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RestController;

/** Checks nodes on demand. */
@RestController
@Tag(name = "Health")
record NodeProbeController(ClusterStateStore store, LocalObserver localObserver) implements NodeProbeApi {

    /** Added to the time for one in-flight check and the requested one. */
    private static final Duration TIMEOUT_MARGIN = Duration.ofSeconds(2);

    @Operation(operationId = "probeNode", summary = "Probe a node", description = """
            Runs the health check now. The result counts as a regular check if the observer is assigned to the \
            node.""")
    @Override
    public ProbeResult probe(@PathVariable NodeId id) {
        Duration timeout = store.read(view -> NodeLookup.healthCheck(view, NodeLookup.requireNode(view, id)))
                .timeout();
        return localObserver
                .checkNow(id)
                .timeout(timeout.multipliedBy(2).plus(TIMEOUT_MARGIN))
                .onErrorMap(
                        TimeoutException.class,
                        timedOut -> unavailableProblem("The check of node " + id + " timed out. Retry the request."))
                .blockOptional()
                .orElseThrow(() ->
                        unavailableProblem("This observer has not loaded node " + id + " yet. Retry in a second."));
    }

    private static ProblemException unavailableProblem(String detail) {
        return new ProblemException(ProblemCode.SERVICE_UNAVAILABLE, detail);
    }
}
