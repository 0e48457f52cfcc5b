package dev.holdfast.failover.spare;

import dev.holdfast.api.VersionTag;
import dev.holdfast.api.problem.ProblemCode;
import dev.holdfast.api.problem.ProblemException;
import dev.holdfast.failover.primary.api.PauseRequest;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.Revision;
import dev.holdfast.model.journal.EventType;
import dev.holdfast.model.journal.JournalEntry;
import dev.holdfast.model.replication.ClusterPrimary;
import dev.holdfast.model.replication.ClusterSpares;
import dev.holdfast.model.replication.GlobalPause;
import dev.holdfast.model.state.ClusterState.ClusterSnapshot;
import dev.holdfast.platform.store.ClusterStateStore;
import dev.holdfast.platform.store.StateChange;
import dev.holdfast.platform.store.StateView;
import dev.holdfast.platform.web.Caller;
import dev.holdfast.platform.web.WriteRequest;
import dev.holdfast.platform.write.WriteExecutor;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.media.Content;
import io.swagger.v3.oas.annotations.media.Schema;
import io.swagger.v3.oas.annotations.responses.ApiResponse;
import io.swagger.v3.oas.annotations.tags.Tag;
import jakarta.validation.Valid;
import java.util.Optional;
import java.util.function.Consumer;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RestController;

/** Shows, pauses and resumes the spares of a cluster. */
@RestController
@RequestMapping(path = "/api/v1/clusters/{id}/spares", produces = MediaType.APPLICATION_JSON_VALUE)
@Tag(name = "Spares")
@ApiResponse(responseCode = "200", content = @Content(schema = @Schema(implementation = SparesView.class)))
record SparesController(ClusterStateStore store, WriteExecutor writes) {

    @GetMapping
    @Operation(
            operationId = "getSpareStatus",
            summary = "Get spare status",
            description = "Past activations are listed at `/api/v1/failovers`.")
    ResponseEntity<SparesView> spares(@PathVariable ClusterId id) {
        return store.<ResponseEntity<SparesView>>read(view -> toResponse(view, id));
    }

    @PostMapping("/pause")
    @Operation(operationId = "pauseSpareActivation", summary = "Pause spare activation", description = """
            Stops activating and releasing spares. Active spares and activations in progress continue.""")
    ResponseEntity<?> pause(@PathVariable ClusterId id, @Valid @RequestBody PauseRequest body, WriteRequest write) {
        String caller = Caller.current().name();
        return executeWrite(id, write, Optional.of(body), change -> {
            change.record(JournalEntry.of(
                            EventType.FAILOVER_PAUSED,
                            caller,
                            caller + " paused spare activation for " + id + ": " + body.reason())
                    .about(id));
            change.put(requireSpareSnapshot(change, id)
                    .stored()
                    .withPaused(Optional.of(new ClusterPrimary.Pause(caller, body.reason(), change.now()))));
        });
    }

    @PostMapping("/resume")
    @Operation(operationId = "resumeSpareActivation", summary = "Resume spare activation")
    ResponseEntity<?> resume(@PathVariable ClusterId id, WriteRequest write) {
        String caller = Caller.current().name();
        return executeWrite(id, write, Optional.empty(), change -> {
            ClusterSpares stored = requireSpareSnapshot(change, id).stored();
            if (stored.paused().isPresent()) {
                change.record(JournalEntry.of(
                                EventType.FAILOVER_RESUMED, caller, caller + " resumed spare activation for " + id)
                        .about(id));
                change.put(stored.withPaused(Optional.empty()));
            }
        });
    }

    private ResponseEntity<?> executeWrite(
            ClusterId id, WriteRequest write, Optional<?> body, Consumer<StateChange> work) {
        return writes.execute(write, body, change -> {
            requireSpareSnapshot(change, id);
            write.preconditions().require("spare state of cluster " + id, sparesVersion(change, id));
            work.accept(change);
            ResponseEntity<SparesView> response = toResponse(change, id);
            return write.dryRun() ? ResponseEntity.ok(response.getBody()) : response;
        });
    }

    private static ResponseEntity<SparesView> toResponse(StateView view, ClusterId id) {
        SparesView sparesView =
                SparesView.of(requireSpareSnapshot(view, id), view.globalPause().map(GlobalPause::pause));
        ResponseEntity.BodyBuilder response = ResponseEntity.ok();
        sparesVersion(view, id).ifPresent(version -> response.eTag(VersionTag.of(version)));
        return response.body(sparesView);
    }

    private static Optional<Revision> sparesVersion(StateView view, ClusterId id) {
        return view.spares(id).map(ClusterSpares::version);
    }

    private static SpareSnapshot requireSpareSnapshot(StateView view, ClusterId id) {
        ClusterSnapshot snapshot = view.clusterSnapshot(id).orElseThrow(() -> ProblemException.notFound(id));
        return SpareReconciler.toSpareSnapshot(
                        snapshot, view.now(), view.globalPause().isPresent())
                .orElseThrow(() -> new ProblemException(
                        ProblemCode.WRONG_KIND_OF_CLUSTER,
                        "Cluster " + id + " has no spares; declare spares for it first."));
    }
}
