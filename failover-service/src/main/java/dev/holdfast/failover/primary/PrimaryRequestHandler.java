package dev.holdfast.failover.primary;

import dev.holdfast.api.PrimaryView;
import dev.holdfast.api.VersionTag;
import dev.holdfast.api.problem.ProblemException;
import dev.holdfast.model.replication.ClusterPrimary;
import dev.holdfast.model.replication.Rejection;
import dev.holdfast.model.topology.ClusterId;
import dev.holdfast.platform.store.ClusterStateStore;
import dev.holdfast.platform.store.StateChange;
import dev.holdfast.platform.web.ProblemWriter;
import dev.holdfast.platform.web.WriteRequest;
import dev.holdfast.platform.write.IdempotencyHandler;
import java.net.URI;
import java.util.Optional;
import java.util.function.Function;
import org.springframework.http.ResponseEntity;

/**
 * Applies an API request to a primary and builds the response, with support for idempotency keys and dry runs. A
 * rejection is treated like any other result: it is journaled, and replayed if the request is repeated.
 */
final class PrimaryRequestHandler {

    private final ClusterStateStore store;
    private final IdempotencyHandler idempotency;
    private final ProblemWriter problems;

    PrimaryRequestHandler(ClusterStateStore store, IdempotencyHandler idempotency, ProblemWriter problems) {
        this.store = store;
        this.idempotency = idempotency;
        this.problems = problems;
    }

    /**
     * Returns 202 with the primary state, or a problem response if the request is rejected. A dry run returns 200 with
     * the state that would result, or the same problem.
     *
     * @param body the parsed request body; empty if the request has none
     */
    ResponseEntity<?> perform(
            WriteRequest write,
            ClusterId cluster,
            Optional<?> body,
            Function<StateChange, FailoverCommands.Outcome> work) {
        Function<StateChange, Result> checked = change -> {
            ClusterPrimary current = FailoverCommands.requirePrimary(change, cluster);
            write.preconditions()
                    .require(
                            "the primary of " + cluster,
                            Optional.of(PrimaryView.version(change.globalPause(), current)));
            FailoverCommands.Outcome outcome = work.apply(change);
            return new Result(
                    PrimaryView.of(change.globalPause(), outcome.requirePrimary(), outcome.warnings()),
                    outcome.rejection());
        };
        if (write.dryRun()) {
            return toDryRunResponse(store.dryRun(checked));
        }
        return store.change(change -> idempotency.executeOnce(
                change, IdempotencyHandler.Request.of(write, body), () -> toResponse(checked.apply(change))));
    }

    private record Result(PrimaryView primary, Optional<Rejection> rejection) {}

    private ResponseEntity<?> toDryRunResponse(Result result) {
        return result.rejection()
                .<ResponseEntity<?>>map(this::toProblemResponse)
                .orElseGet(() -> ResponseEntity.ok()
                        .header(WriteRequest.DRY_RUN_HEADER, "true")
                        .body(result.primary()));
    }

    private ResponseEntity<?> toResponse(Result result) {
        return result.rejection()
                .<ResponseEntity<?>>map(this::toProblemResponse)
                .orElseGet(() -> ResponseEntity.accepted()
                        .location(URI.create(
                                "/api/v1/clusters/" + result.primary().cluster() + "/primary"))
                        .eTag(VersionTag.of(result.primary().version()))
                        .body(result.primary()));
    }

    private ResponseEntity<?> toProblemResponse(Rejection rejection) {
        return problems.toResponse(ProblemException.rejected(rejection));
    }
}
