package dev.holdfast.failover.controlplane;

import dev.holdfast.api.ControlPlaneSnapshots;
import dev.holdfast.platform.snapshot.ControlPlaneSnapshot;
import dev.holdfast.platform.snapshot.SnapshotCodec;
import dev.holdfast.platform.store.ClusterStateStore;
import dev.holdfast.platform.store.EncryptionKeys;
import dev.holdfast.platform.web.Caller;
import dev.holdfast.platform.web.WriteRequest;
import dev.holdfast.platform.write.WriteExecutor;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.Parameter;
import io.swagger.v3.oas.annotations.media.Content;
import io.swagger.v3.oas.annotations.media.Schema;
import io.swagger.v3.oas.annotations.responses.ApiResponse;
import io.swagger.v3.oas.annotations.tags.Tag;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.http.ContentDisposition;
import org.springframework.http.HttpHeaders;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** Exports and imports control-plane snapshots. */
@RestController
@RequestMapping(ControlPlaneSnapshots.PATH)
@Tag(name = "Snapshots")
class ControlPlaneSnapshotController {

    private static final Logger log = LoggerFactory.getLogger(ControlPlaneSnapshotController.class);

    private static final String GZIP = "application/gzip";

    private final ClusterStateStore store;
    private final WriteExecutor writes;
    private final EncryptionKeys keys;

    ControlPlaneSnapshotController(ClusterStateStore store, WriteExecutor writes, Optional<EncryptionKeys> keys) {
        this.store = store;
        this.writes = writes;
        this.keys = keys.orElse(EncryptionKeys.NONE);
    }

    @GetMapping
    @Operation(operationId = "exportControlPlane", summary = "Export the control plane's state", description = """
            Returns all declarations and resources at one revision as gzip-compressed JSON. The file contains \
            secrets, so this requires the scope `admin`. It is encrypted with the first key of \
            `holdfast.store.encryption-keys`, if that is set.""")
    @ApiResponse(
            responseCode = "200",
            description = "The snapshot file",
            content = @Content(mediaType = GZIP, schema = @Schema(type = "string", format = "binary")))
    ResponseEntity<byte[]> exportSnapshot() {
        ControlPlaneSnapshot snapshot = store.read(ControlPlaneSnapshot::of);
        byte[] file = SnapshotCodec.encode(snapshot, keys);
        log.info(
                "{} exported the control plane's state at revision {}",
                Caller.current().name(),
                snapshot.revision());
        ContentDisposition attachment = ContentDisposition.attachment()
                .filename("holdfast-" + snapshot.revision() + ".json.gz")
                .build();
        return ResponseEntity.ok()
                .contentType(MediaType.parseMediaType(GZIP))
                .header(HttpHeaders.CONTENT_DISPOSITION, attachment.toString())
                .body(file);
    }

    @PutMapping(consumes = GZIP, produces = MediaType.APPLICATION_JSON_VALUE)
    @Operation(operationId = "importControlPlane", summary = "Import the control plane's state", description = """
            Adds an exported snapshot to the store in one transaction. Active-passive clusters stay blocked until \
            `POST /api/v1/clusters/{id}/failover/acknowledge` adopts their current primary. Unfinished deployments \
            and evacuations are paused.""")
    @ApiResponse(responseCode = "200", content = @Content(schema = @Schema(implementation = SnapshotImportView.class)))
    @ApiResponse(
            responseCode = "413",
            description = "The file exceeds 32 MiB, or the `max-body` setting of the API proxy",
            content = @Content(mediaType = MediaType.APPLICATION_PROBLEM_JSON_VALUE))
    ResponseEntity<?> importSnapshot(
            @RequestBody @Schema(type = "string", format = "binary") byte[] file,
            @Parameter(description = "Allows a store that has declarations. They are kept, and the rest is added.")
                    @RequestParam(defaultValue = "false")
                    boolean merge,
            WriteRequest write) {
        ControlPlaneSnapshot snapshot = SnapshotCodec.decode(file, keys);
        String caller = Caller.current().name();
        return writes.execute(write, Optional.of(file), change -> {
            write.preconditions().require("the control-plane snapshot", Optional.empty());
            return ResponseEntity.ok(SnapshotImporter.run(change, snapshot, merge, caller));
        });
    }
}
