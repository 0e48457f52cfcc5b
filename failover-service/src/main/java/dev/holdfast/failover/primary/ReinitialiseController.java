package dev.holdfast.failover.primary;

import dev.holdfast.api.PrimaryView;
import dev.holdfast.failover.agent.AgentSurvey;
import dev.holdfast.failover.promotion.OperatorRequest;
import dev.holdfast.model.topology.ClusterId;
import dev.holdfast.model.topology.NodeId;
import dev.holdfast.platform.web.Caller;
import dev.holdfast.platform.web.WriteRequest;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.media.Content;
import io.swagger.v3.oas.annotations.media.Schema;
import io.swagger.v3.oas.annotations.responses.ApiResponse;
import io.swagger.v3.oas.annotations.tags.Tag;
import jakarta.validation.Valid;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RestController;

/** Takes orders to clone standbys anew. */
@RestController
@RequestMapping(path = "/api/v1/clusters/{id}/nodes/{node}", produces = MediaType.APPLICATION_JSON_VALUE)
@Tag(name = "PostgreSQL")
class ReinitialiseController {

    private final FailoverDesk desk;
    private final PrimaryAnswers answers;

    ReinitialiseController(FailoverDesk desk, PrimaryAnswers answers) {
        this.desk = desk;
        this.answers = answers;
    }

    @PostMapping("/reinitialise")
    @Operation(operationId = "reinitializeStandby", summary = "Reinitialize a standby", description = """
            Replaces its data with a clone of the primary and retains the old data temporarily. Follow progress in \
            `servicing.clones` of the primary state.""")
    @ApiResponse(
            responseCode = "202",
            description = "Accepted; poll the URL in Location for progress",
            content = @Content(schema = @Schema(implementation = PrimaryView.class)))
    @ApiResponse(
            responseCode = "200",
            description = "Dry run: the resulting primary state",
            content = @Content(schema = @Schema(implementation = PrimaryView.class)))
    @ApiResponse(
            responseCode = "409",
            description = "Rejected with `failover-refused`; see `refusal` and `detail`",
            content = @Content(mediaType = MediaType.APPLICATION_PROBLEM_JSON_VALUE))
    ResponseEntity<?> reinitialise(
            @PathVariable ClusterId id,
            @PathVariable NodeId node,
            @Valid @RequestBody(required = false) @Nullable ReinitialiseRequest body,
            WriteRequest write) {
        ReinitialiseRequest request = body == null ? ReinitialiseRequest.EMPTY : body;
        String caller = Caller.current().name();
        AgentSurvey.Answers survey = desk.survey(id);
        return answers.perform(write, id, Optional.of(request), change -> {
            FailoverDesk.requireServer(change, id, node);
            return desk.request(
                    change,
                    id,
                    survey,
                    new FailoverDesk.Asked(
                            request.epoch(),
                            epoch -> new OperatorRequest.Reinitialise(
                                    epoch, caller, node, request.reason().orElse(""))));
        });
    }
}
