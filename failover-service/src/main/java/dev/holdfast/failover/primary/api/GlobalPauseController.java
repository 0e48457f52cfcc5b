package dev.holdfast.failover.primary.api;

import dev.holdfast.api.VersionTag;
import dev.holdfast.model.id.Revision;
import dev.holdfast.model.journal.EventType;
import dev.holdfast.model.journal.JournalEntry;
import dev.holdfast.model.replication.ClusterPrimary;
import dev.holdfast.model.replication.GlobalPause;
import dev.holdfast.platform.store.ClusterStateStore;
import dev.holdfast.platform.store.StateChange;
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
import java.util.function.Function;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RestController;

/** Pauses and resumes automatic failover for all clusters. */
@RestController
@RequestMapping(path = "/api/v1/failovers", produces = MediaType.APPLICATION_JSON_VALUE)
@Tag(name = "Failover")
@ApiResponse(responseCode = "200", content = @Content(schema = @Schema(implementation = PauseView.class)))
record GlobalPauseController(ClusterStateStore store, WriteExecutor writes) {

    @GetMapping("/pause")
    @Operation(operationId = "getGlobalPause", summary = "Get the global pause")
    ResponseEntity<PauseView> pause() {
        return toResponse(store.read(view -> view.globalPause()));
    }

    @PostMapping("/pause")
    @Operation(operationId = "pauseFailoverGlobally", summary = "Pause failover globally", description = """
            Disables automatic failover in all clusters, including future ones. Running and manual failovers are \
            not affected.""")
    ResponseEntity<?> pause(@Valid @RequestBody PauseRequest body, WriteRequest write) {
        String caller = Caller.current().name();
        return executeWrite(write, Optional.of(body), change -> {
            change.record(JournalEntry.of(
                    EventType.FAILOVER_PAUSED,
                    caller,
                    caller + " paused automatic failover in all clusters: " + body.reason()));
            return Optional.of(change.put(new GlobalPause(
                    new ClusterPrimary.Pause(caller, body.reason(), change.now()),
                    change.globalPause().map(GlobalPause::version).orElse(Revision.NONE))));
        });
    }

    @PostMapping("/resume")
    @Operation(
            operationId = "resumeFailoverGlobally",
            summary = "Resume failover globally",
            description = "Clusters that were paused individually stay paused.")
    ResponseEntity<?> resume(WriteRequest write) {
        String caller = Caller.current().name();
        return executeWrite(write, Optional.empty(), change -> {
            if (change.globalPause().isPresent()) {
                change.record(JournalEntry.of(
                        EventType.FAILOVER_RESUMED, caller, caller + " resumed automatic failover in all clusters"));
                change.deleteGlobalPause();
            }
            return Optional.empty();
        });
    }

    private ResponseEntity<?> executeWrite(
            WriteRequest write, Optional<?> body, Function<StateChange, Optional<GlobalPause>> work) {
        return writes.execute(write, body, change -> {
            write.preconditions()
                    .require("the global pause", change.globalPause().map(GlobalPause::version));
            Optional<GlobalPause> pause = work.apply(change);
            return write.dryRun() ? ResponseEntity.ok(PauseView.of(pause)) : toResponse(pause);
        });
    }

    private static ResponseEntity<PauseView> toResponse(Optional<GlobalPause> pause) {
        ResponseEntity.BodyBuilder response = ResponseEntity.ok();
        pause.ifPresent(existing -> response.eTag(VersionTag.of(existing.version())));
        return response.body(PauseView.of(pause));
    }
}
