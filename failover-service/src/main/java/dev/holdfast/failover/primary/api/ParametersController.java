package dev.holdfast.failover.primary.api;

import dev.holdfast.failover.agent.ClusterAgentClient.StatusResponses;
import dev.holdfast.failover.primary.api.ParametersView.NodeParameterStatus;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.postgres.NodeParameters;
import dev.holdfast.model.postgres.ServerParameters;
import dev.holdfast.model.replication.ClusterPrimary;
import dev.holdfast.model.state.ClusterState.ClusterSnapshot;
import dev.holdfast.model.topology.Node;
import dev.holdfast.platform.store.ClusterStateStore;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.tags.Tag;
import java.util.Map;
import java.util.Optional;
import org.springframework.http.MediaType;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RestController;

/** Shows the rollout status of the declared PostgreSQL parameters. */
@RestController
@RequestMapping(path = "/api/v1/clusters/{id}", produces = MediaType.APPLICATION_JSON_VALUE)
@Tag(name = "PostgreSQL")
record ParametersController(ClusterStateStore store, FailoverCommands commands) {

    @GetMapping("/parameters")
    @Operation(
            operationId = "getParameterStatus",
            summary = "Get parameter status",
            description = "Compares the declared PostgreSQL parameters with those on each server.")
    ParametersView parameters(@PathVariable ClusterId id) {
        StatusResponses responses = commands.queryAgents(id);
        return store.read(view -> toView(FailoverCommands.requirePostgresCluster(view, id), responses));
    }

    private static ParametersView toView(ClusterSnapshot snapshot, StatusResponses responses) {
        Map<String, String> declared = snapshot.effectiveParameters();
        String digest = ServerParameters.digest(declared);
        return new ParametersView(
                snapshot.cluster().id(),
                declared,
                snapshot.primary()
                        .map(ClusterPrimary::record)
                        .flatMap(record -> record.maintenanceTasks().rollout())
                        .map(rollout -> new ParametersView.ParameterRollout(rollout.stage(), rollout.detail())),
                snapshot.nodes().stream()
                        .map(Node::id)
                        .sorted()
                        .map(node -> nodeStatus(node, digest, responses))
                        .toList());
    }

    private static NodeParameterStatus nodeStatus(NodeId node, String declared, StatusResponses responses) {
        Optional<NodeParameters> reported =
                Optional.ofNullable(responses.reports().get(node)).flatMap(report -> report.parameters());
        // A server that is stopped or does not respond reports no pending restart, whatever its settings are.
        boolean running = Optional.ofNullable(responses.reports().get(node))
                .filter(report -> report.position().isPresent() && !report.stoppedCleanly())
                .isPresent();
        boolean current =
                running && reported.filter(known -> known.isInEffect(declared)).isPresent();
        return new NodeParameterStatus(
                node, current, reported, Optional.ofNullable(responses.errors().get(node)));
    }
}
