package dev.holdfast.health.evidence;

import dev.holdfast.api.NodeProbeApi;
import dev.holdfast.api.problem.ProblemCode;
import dev.holdfast.api.problem.ProblemException;
import dev.holdfast.health.observer.LocalObserver;
import dev.holdfast.model.health.ProbeResult;
import dev.holdfast.platform.store.ClusterStateStore;
import dev.holdfast.model.topology.NodeId;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.tags.Tag;
import java.time.Duration;
import java.util.concurrent.TimeoutException;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RestController;

/** Checks nodes on request. */
@RestController
@Tag(name = "Health")
class NodeProbeController implements NodeProbeApi {

    /** Beyond a check under way and one after it. */
    private static final Duration SLACK = Duration.ofSeconds(2);

    private final ClusterStateStore store;
    private final LocalObserver local;

    NodeProbeController(ClusterStateStore store, LocalObserver local) {
        this.store = store;
        this.local = local;
    }

    @Operation(operationId = "probeNode", summary = "Probe a node", description = """
            Runs the health check now. The result counts as a regular check if the observer is assigned to the \
            node.""")
    @Override
    public ProbeResult probe(@PathVariable NodeId id) {
        Duration timeout =
                store.read(view -> Nodes.check(view, Nodes.node(view, id))).timeout();
        return local.checkNow(id)
                .timeout(timeout.multipliedBy(2).plus(SLACK))
                .onErrorMap(
                        TimeoutException.class,
                        late -> unavailable("The check of node " + id + " didn't end in time. Try again."))
                .blockOptional()
                .orElseThrow(
                        () -> unavailable("This observer doesn't know node " + id + " yet. Try again in a second."));
    }

    private static ProblemException unavailable(String detail) {
        return new ProblemException(ProblemCode.SERVICE_UNAVAILABLE, detail);
    }
}
