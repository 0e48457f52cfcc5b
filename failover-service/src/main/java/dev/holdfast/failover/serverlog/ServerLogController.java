package dev.holdfast.failover.serverlog;

import dev.holdfast.api.VisibleText;
import dev.holdfast.api.agent.AgentAddress;
import dev.holdfast.api.agent.LogResponse;
import dev.holdfast.api.problem.ProblemCode;
import dev.holdfast.api.problem.ProblemException;
import dev.holdfast.failover.agent.AgentClientFactory;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.topology.Node;
import dev.holdfast.platform.client.CallFailures;
import dev.holdfast.platform.store.ClusterStateStore;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.tags.Tag;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import java.time.Duration;
import org.springframework.http.MediaType;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.client.HttpClientErrorException;
import org.springframework.web.client.RestClientException;

/** Fetches the end of a PostgreSQL node's server log from its agent. */
@RestController
@Tag(name = "PostgreSQL")
record ServerLogController(ClusterStateStore store, AgentClientFactory agents) {

    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    @GetMapping(path = "/api/v1/nodes/{id}/log", produces = MediaType.APPLICATION_JSON_VALUE)
    @Operation(operationId = "getServerLog", summary = "Get the server log", description = """
            Returns the last lines of a PostgreSQL node's log, even if its server is stopped. Requires the scope \
            `admin`, because the log contains SQL statements and data.""")
    ServerLogView log(
            @PathVariable NodeId id,
            @RequestParam(defaultValue = "100") @Min(1) @Max(LogResponse.MAX_LINES) int lines) {
        Node node = store.read(view -> view.node(id)).orElseThrow(() -> ProblemException.notFound(id));
        LogResponse log = fetch(node, lines);
        return new ServerLogView(
                id,
                log.lines().stream().map(ServerLogController::sanitize).toList(),
                log.warning().map(ServerLogController::sanitize));
    }

    private LogResponse fetch(Node node, int lines) {
        if (node.failover().agent().isEmpty()) {
            throw new ProblemException(
                    ProblemCode.WRONG_KIND_OF_CLUSTER,
                    "Node " + node.id() + " has no server log, because it is not a PostgreSQL node.");
        }
        try {
            return agents.clientFor(new AgentAddress.OfNode(node), TIMEOUT).log(lines);
        } catch (HttpClientErrorException.NotFound _) {
            throw new ProblemException(
                    ProblemCode.CLUSTER_NOT_READY,
                    "The agent of " + node.id() + " does not serve the server log. Upgrade it to version 0.2 or later,"
                            + " or read postgres.log in its state directory.");
        } catch (RestClientException e) {
            // Not 503, for which the API proxy would count this replica as failed.
            throw new ProblemException(
                    ProblemCode.BAD_GATEWAY,
                    "Cannot get the server log from the agent of " + node.id() + ": " + CallFailures.describe(e));
        }
    }

    /** Any client of the database can put text into the log. PostgreSQL indents continuation lines with a tab. */
    private static String sanitize(String line) {
        return VisibleText.sanitize(line.replace("\t", "    "), LogResponse.MAX_BYTES);
    }
}
