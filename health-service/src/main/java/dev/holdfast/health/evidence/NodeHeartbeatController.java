package dev.holdfast.health.evidence;

import dev.holdfast.api.problem.ProblemCode;
import dev.holdfast.api.problem.ProblemException;
import dev.holdfast.health.observer.LocalObserver;
import dev.holdfast.model.check.CheckType;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.platform.store.ClusterStateStore;
import dev.holdfast.platform.store.NodeHeartbeats;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.tags.Tag;
import org.springframework.http.HttpStatus;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.bind.annotation.RestController;

/** Accepts node heartbeats. Observers read them from the store. */
@RestController
@Tag(name = "Health")
record NodeHeartbeatController(ClusterStateStore store, NodeHeartbeats heartbeats, LocalObserver observer) {

    @Operation(
            operationId = "sendNodeHeartbeat",
            summary = "Send a node heartbeat",
            description = "For clusters whose `check.type` is `HEARTBEAT`. Retry on 503.")
    @PutMapping("/api/v1/nodes/{id}/heartbeat")
    @ResponseStatus(HttpStatus.NO_CONTENT)
    void recordHeartbeat(@PathVariable NodeId id) {
        // The local topology can lag, so only the store can reject a heartbeat.
        CheckType type = observer.checkType(id)
                .filter(CheckType.HEARTBEAT::equals)
                .orElseGet(() -> store.read(view -> NodeLookup.healthCheck(view, NodeLookup.requireNode(view, id)))
                        .type());
        if (type != CheckType.HEARTBEAT) {
            throw new ProblemException(
                    ProblemCode.WRONG_KIND_OF_CLUSTER,
                    "Node " + id + " does not accept heartbeats: check.type of its cluster must be HEARTBEAT (got "
                            + type + ").");
        }
        heartbeats.recordHeartbeat(id);
    }
}
