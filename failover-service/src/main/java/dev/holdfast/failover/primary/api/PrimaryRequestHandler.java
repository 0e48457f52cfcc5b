package dev.holdfast.failover.primary.api;

import dev.holdfast.api.VersionTag;
import dev.holdfast.api.problem.ProblemException;
import dev.holdfast.api.replication.PrimaryView;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.replication.ClusterPrimary;
import dev.holdfast.platform.store.StateChange;
import dev.holdfast.platform.web.ProblemWriter;
import dev.holdfast.platform.web.WriteRequest;
import dev.holdfast.platform.write.WriteExecutor;
import java.net.URI;
import java.util.Optional;
import java.util.function.Function;
import org.springframework.http.ResponseEntity;
import org.springframework.stereotype.Component;

/**
 * Applies an API request to a primary and builds the response, with support for idempotency keys and dry runs. A
 * rejection is treated like any other result: it is journaled, and replayed if the request is repeated.
 */
@Component
record PrimaryRequestHandler(WriteExecutor writes, ProblemWriter problems) {

    /**
     * Returns 202 with the primary state, or a problem response if the request is rejected. A dry run returns 200 with
     * the state that would result, or the same problem.
     *
     * @param body the parsed request body; empty if the request has none
     */
    ResponseEntity<?> executeWrite(
            WriteRequest write,
            ClusterId cluster,
            Optional<?> body,
            Function<StateChange, FailoverCommands.Outcome> work) {
        return writes.execute(write, body, change -> {
            // Reads only the record if possible, because the agents' reports age until the work has decided.
            ClusterPrimary current =
                    change.primary(cluster).orElseGet(() -> FailoverCommands.requirePrimary(change, cluster));
            write.preconditions()
                    .require(
                            "the primary of " + cluster,
                            Optional.of(PrimaryView.version(change.globalPause(), current)));
            FailoverCommands.Outcome outcome = work.apply(change);
            if (outcome.rejection().isPresent()) {
                return problems.toResponse(
                        ProblemException.rejected(outcome.rejection().get()));
            }
            PrimaryView primary = PrimaryView.of(change.globalPause(), outcome.stored(), outcome.warnings());
            return write.dryRun()
                    ? ResponseEntity.ok(primary)
                    : ResponseEntity.accepted()
                            .location(URI.create("/api/v1/clusters/" + cluster + "/primary"))
                            .eTag(VersionTag.of(primary.version()))
                            .body(primary);
        });
    }
}
