package dev.holdfast.failover.primary;

import dev.holdfast.failover.agent.AgentSurvey;
import dev.holdfast.model.replication.ClusterPrimary;
import dev.holdfast.model.replication.NodeParameters;
import dev.holdfast.model.replication.PostgresSettings;
import dev.holdfast.model.replication.ServerParameters;
import dev.holdfast.model.state.ClusterState;
import dev.holdfast.platform.store.ClusterStateStore;
import dev.holdfast.model.topology.ClusterId;
import dev.holdfast.model.topology.Node;
import dev.holdfast.model.topology.NodeId;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.tags.Tag;
import java.util.Map;
import java.util.Optional;
import org.springframework.http.MediaType;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RestController;

/** Shows how declared parameters have come to the servers. */
@RestController
@RequestMapping(path = "/api/v1/clusters/{id}", produces = MediaType.APPLICATION_JSON_VALUE)
@Tag(name = "PostgreSQL")
class ParametersController {

    private final ClusterStateStore store;
    private final FailoverDesk desk;

    ParametersController(ClusterStateStore store, FailoverDesk desk) {
        this.store = store;
        this.desk = desk;
    }

    @GetMapping("/parameters")
    @Operation(
            operationId = "getParameterStatus",
            summary = "Get parameter status",
            description = "Compares the declared PostgreSQL parameters with those on each server.")
    ParametersView parameters(@PathVariable ClusterId id) {
        AgentSurvey.Answers answers = desk.survey(id);
        return store.read(view -> view(FailoverDesk.servers(view, id), answers));
    }

    private static ParametersView view(ClusterState.Members members, AgentSurvey.Answers answers) {
        Map<String, String> declared = members.cluster()
                .settings()
                .postgresql()
                .map(PostgresSettings::parameters)
                .orElseThrow();
        String digest = ServerParameters.digest(declared);
        return new ParametersView(
                members.cluster().id(),
                declared,
                members.primary()
                        .map(ClusterPrimary::record)
                        .flatMap(record -> record.servicing().rollout()),
                members.nodes().stream()
                        .map(Node::id)
                        .sorted()
                        .map(node -> ofNode(node, digest, answers))
                        .toList());
    }

    private static ParametersView.OfNode ofNode(NodeId node, String declared, AgentSurvey.Answers answers) {
        Optional<NodeParameters> its =
                Optional.ofNullable(answers.reports().get(node)).flatMap(report -> report.parameters());
        boolean current = its.filter(known -> known.digest().equals(declared)
                        && known.pendingRestart().isEmpty())
                .isPresent();
        return new ParametersView.OfNode(
                node, current, its, Optional.ofNullable(answers.silent().get(node)));
    }
}
