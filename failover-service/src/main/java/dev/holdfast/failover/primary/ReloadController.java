package dev.holdfast.failover.primary;

import dev.holdfast.api.PrimaryView;
import dev.holdfast.failover.agent.Addresses;
import dev.holdfast.failover.agent.AgentSurvey;
import dev.holdfast.model.journal.EventType;
import dev.holdfast.model.replication.ClusterPrimary;
import dev.holdfast.platform.store.ClusterStateStore;
import dev.holdfast.platform.store.StateChange;
import dev.holdfast.model.topology.ClusterId;
import dev.holdfast.platform.web.Caller;
import dev.holdfast.platform.web.WriteRequest;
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

/** Has servers read their configuration files anew, for those who edit them. */
@RestController
@RequestMapping(path = "/api/v1/clusters/{id}", produces = MediaType.APPLICATION_JSON_VALUE)
@Tag(name = "PostgreSQL")
class ReloadController {

    /** A server reads its files in milliseconds; its agent gives up before this. */
    private static final Duration LIMIT = Duration.ofSeconds(5);

    private final ClusterStateStore store;
    private final AgentSurvey survey;

    ReloadController(ClusterStateStore store, AgentSurvey survey) {
        this.store = store;
        this.survey = survey;
    }

    @PostMapping("/reload")
    @Operation(operationId = "reloadConfigurationFiles", summary = "Reload configuration files", description = """
            Reloads PostgreSQL on every node and reports rejected settings and those that require a restart.""")
    ResponseEntity<ReloadView> reload(@PathVariable ClusterId id, WriteRequest write) {
        String caller = Caller.current().name();
        Function<StateChange, Addresses> told = change -> {
            Addresses addresses = Addresses.of(FailoverDesk.servers(change, id).nodes());
            ClusterPrimary primary = FailoverDesk.primary(change, id);
            write.preconditions().require("the primary of " + id, Optional.of(PrimaryView.version(change.pauseEverywhere(), primary)));
            PrimaryJournal.told(
                    change,
                    primary,
                    EventType.FILES_RELOADED,
                    caller,
                    caller + " has every server read its configuration files anew");
            return addresses;
        };
        if (write.dryRun()) {
            return ResponseEntity.ok()
                    .header(WriteRequest.DRY_RUN_HEADER, "true")
                    .body(view(id, store.rehearse(told), new AgentSurvey.Reloaded(Map.of(), Map.of())));
        }
        Addresses addresses = store.change(told);
        return ResponseEntity.ok(view(id, addresses, survey.reload(id, addresses, LIMIT)));
    }

    private static ReloadView view(ClusterId cluster, Addresses addresses, AgentSurvey.Reloaded reloaded) {
        return new ReloadView(
                cluster,
                addresses.agents().keySet().stream()
                        .sorted()
                        .map(node -> new ReloadView.OfNode(
                                node,
                                Optional.ofNullable(reloaded.servers().get(node)),
                                Optional.ofNullable(reloaded.silent().get(node))))
                        .toList());
    }
}
