package dev.holdfast.failover.primary.api;

import dev.holdfast.api.replication.PrimaryView;
import dev.holdfast.failover.agent.ClusterAgentClient;
import dev.holdfast.failover.agent.NodeAddresses;
import dev.holdfast.failover.primary.PrimaryJournal;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.journal.EventType;
import dev.holdfast.model.replication.ClusterPrimary;
import dev.holdfast.platform.store.StateChange;
import dev.holdfast.platform.web.Caller;
import dev.holdfast.platform.web.WriteRequest;
import dev.holdfast.platform.write.WriteExecutor;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.tags.Tag;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RestController;

/** Reloads the configuration files of PostgreSQL servers after manual edits. */
@RestController
@RequestMapping(path = "/api/v1/clusters/{id}", produces = MediaType.APPLICATION_JSON_VALUE)
@Tag(name = "PostgreSQL")
record ReloadController(WriteExecutor writes, ClusterAgentClient agents) {

    /** A reload takes milliseconds, and the agent's own timeout is shorter than this. */
    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    @PostMapping("/reload")
    @Operation(operationId = "reloadConfigurationFiles", summary = "Reload configuration files", description = """
            Reloads PostgreSQL on every node and reports rejected settings and those that require a restart.""")
    ResponseEntity<ReloadView> reload(@PathVariable ClusterId id, WriteRequest write) {
        String caller = Caller.current().name();
        Function<StateChange, NodeAddresses> recordReload = change -> {
            NodeAddresses nodes = NodeAddresses.of(
                    FailoverCommands.requirePostgresCluster(change, id).nodes());
            ClusterPrimary stored = FailoverCommands.requirePrimary(change, id);
            write.preconditions()
                    .require("the primary of " + id, Optional.of(PrimaryView.version(change.globalPause(), stored)));
            PrimaryJournal.recordEvent(
                    change,
                    stored,
                    EventType.CONFIGURATION_RELOADED,
                    caller,
                    caller + " requested a configuration reload on all servers");
            return nodes;
        };
        NodeAddresses addresses = writes.executeWithoutReplay(write, recordReload);
        if (write.dryRun()) {
            return ResponseEntity.ok()
                    .header(WriteRequest.DRY_RUN_HEADER, "true")
                    .body(toView(id, addresses, new ClusterAgentClient.ReloadResponses(Map.of(), Map.of())));
        }
        return ResponseEntity.ok(toView(id, addresses, agents.reload(id, addresses, TIMEOUT)));
    }

    private static ReloadView toView(
            ClusterId cluster, NodeAddresses addresses, ClusterAgentClient.ReloadResponses responses) {
        return new ReloadView(
                cluster,
                addresses.agents().keySet().stream()
                        .sorted()
                        .map(node -> new ReloadView.NodeReloadResult(
                                node,
                                Optional.ofNullable(responses.servers().get(node)),
                                Optional.ofNullable(responses.errors().get(node))))
                        .toList());
    }
}
