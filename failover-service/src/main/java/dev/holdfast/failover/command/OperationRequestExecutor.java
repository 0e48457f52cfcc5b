package dev.holdfast.failover.command;

import dev.holdfast.api.OperationView;
import dev.holdfast.api.VersionTag;
import dev.holdfast.model.operation.Operation;
import dev.holdfast.platform.store.ClusterStateStore;
import dev.holdfast.platform.store.StateChange;
import dev.holdfast.platform.web.WriteRequest;
import dev.holdfast.platform.write.IdempotencyHandler;
import java.net.URI;
import java.util.Optional;
import java.util.function.Function;
import org.springframework.http.ResponseEntity;

/** Applies the change that a request asks for, idempotently or as a dry run, and builds the response. */
final class OperationRequestExecutor {

    private final ClusterStateStore store;
    private final IdempotencyHandler idempotency;

    OperationRequestExecutor(ClusterStateStore store, IdempotencyHandler idempotency) {
        this.store = store;
        this.idempotency = idempotency;
    }

    /**
     * Returns 202 with the operation and its location, or 200 with a preview for a dry run.
     *
     * @param body the parsed request body
     */
    ResponseEntity<?> execute(
            WriteRequest request,
            Object body,
            Function<? super StateChange, Operation> change,
            Function<Operation, ?> dryRunView) {
        if (request.dryRun()) {
            Operation planned = store.dryRun(change);
            return ResponseEntity.ok()
                    .header(WriteRequest.DRY_RUN_HEADER, "true")
                    .body(dryRunView.apply(planned));
        }
        return store.change(tx -> idempotency.executeOnce(
                tx, IdempotencyHandler.Request.of(request, Optional.of(body)), () -> accepted(change.apply(tx))));
    }

    private static ResponseEntity<OperationView> accepted(Operation operation) {
        return ResponseEntity.accepted()
                .location(URI.create("/api/v1/operations/" + operation.id()))
                .eTag(eTag(operation))
                .body(OperationView.of(operation));
    }

    static String eTag(Operation operation) {
        return VersionTag.of(operation.version());
    }
}
