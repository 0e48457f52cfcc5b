package dev.holdfast.platform.operation.api;

import dev.holdfast.api.VersionTag;
import dev.holdfast.api.problem.ProblemException;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.topology.Cluster;
import dev.holdfast.platform.operation.OperationDefinition;
import dev.holdfast.platform.operation.Operations;
import dev.holdfast.platform.store.StateView;
import dev.holdfast.platform.store.operation.OperationId;
import dev.holdfast.platform.web.Caller;
import dev.holdfast.platform.web.WriteRequest;
import dev.holdfast.platform.write.WriteExecutor;
import java.net.URI;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.Supplier;
import org.springframework.http.ResponseEntity;

/** Starts an operation for an API request. */
public final class OperationStarter {

    private final WriteExecutor writes;
    private final Supplier<UUID> ids;

    OperationStarter(WriteExecutor writes, Supplier<UUID> ids) {
        this.writes = writes;
        this.ids = ids;
    }

    /** Responds with 202 and the operation, or with 200 and the operation that would start in a dry run. */
    public ResponseEntity<?> start(WriteRequest request, Object body, Function<StateView, OperationDefinition> define) {
        return start(request, body, define, "/api/v1/operations/", Function.identity());
    }

    /** Like the other method, with a resource below {@code path} that presents the operation. */
    public ResponseEntity<?> start(
            WriteRequest request,
            Object body,
            Function<StateView, OperationDefinition> define,
            String path,
            Function<OperationView, ?> presenter) {
        return writes.execute(request, Optional.of(body), change -> {
            OperationDefinition definition = define.apply(change);
            ClusterId cluster = definition.subject().cluster().orElseThrow();
            request.preconditions()
                    .require("cluster " + cluster, change.cluster(cluster).map(Cluster::version));
            OperationView operation = OperationView.of(Operations.start(
                    change,
                    new OperationId(ids.get()),
                    definition,
                    Optional.empty(),
                    Caller.current().name()));
            return request.dryRun()
                    ? ResponseEntity.ok(presenter.apply(operation))
                    : ResponseEntity.accepted()
                            .location(URI.create(path + operation.id()))
                            .body(presenter.apply(operation));
        });
    }

    /** Returns the response 202 with the operation, its location and its version. */
    public static ResponseEntity<OperationView> accepted(OperationView operation) {
        return ResponseEntity.accepted()
                .location(URI.create("/api/v1/operations/" + operation.id()))
                .eTag(VersionTag.of(operation.version()))
                .body(operation);
    }

    /**
     * Runs a check that calls agents, which a transaction must not do, and defers its rejection. Inside the transaction,
     * a repeated request is replayed before the rejection can take effect.
     */
    public static <T> Supplier<T> checkInAdvance(Supplier<T> check) {
        try {
            T result = check.get();
            return () -> result;
        } catch (ProblemException rejection) {
            return () -> {
                throw rejection;
            };
        }
    }
}
