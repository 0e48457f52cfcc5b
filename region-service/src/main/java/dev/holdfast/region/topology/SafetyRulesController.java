package dev.holdfast.region.topology;

import static dev.holdfast.region.request.DocumentMediaTypes.JSON;
import static dev.holdfast.region.request.DocumentMediaTypes.YAML;

import dev.holdfast.api.Page;
import dev.holdfast.platform.store.ClusterStateStore;
import dev.holdfast.platform.web.PutDocument;
import dev.holdfast.platform.web.WriteRequest;
import dev.holdfast.platform.write.WriteExecutor;
import dev.holdfast.region.request.Pagination;
import dev.holdfast.region.request.ResourceResponses;
import dev.holdfast.region.safety.SafetyRuleId;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.media.Content;
import io.swagger.v3.oas.annotations.media.Schema;
import io.swagger.v3.oas.annotations.responses.ApiResponse;
import io.swagger.v3.oas.annotations.tags.Tag;
import jakarta.servlet.http.HttpServletResponse;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import java.util.Optional;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.DeleteMapping;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** Serves {@code /api/v1/safety-rules}. */
@RestController
@RequestMapping("/api/v1/safety-rules")
@Tag(name = "Safety rules")
record SafetyRulesController(ClusterStateStore store, WriteExecutor writes, SafetyRuleService service) {

    @GetMapping
    @Operation(
            operationId = "listSafetyRules",
            summary = "List safety rules",
            description = "Includes the built-in rule. Sorted by ID.")
    Page<SafetyRuleView> list(
            @RequestParam(defaultValue = "" + Page.DEFAULT_LIMIT) @Min(1) @Max(Page.MAX_LIMIT) int limit,
            @RequestParam Optional<SafetyRuleId> after) {
        return Pagination.page(
                store.read(SafetyRuleService::list), rule -> rule.id().value(), after.map(SafetyRuleId::value), limit);
    }

    @GetMapping("/{id}")
    @Operation(operationId = "getSafetyRule", summary = "Get a safety rule")
    SafetyRuleView get(@PathVariable SafetyRuleId id, HttpServletResponse response) {
        SafetyRuleView rule = store.read(view -> SafetyRuleService.readView(view, id));
        return ResourceResponses.withEtag(response, rule.version(), rule);
    }

    @PutDocument("/{id}")
    @Operation(operationId = "putSafetyRule", summary = "Create or replace a safety rule", description = """
            The rule is checked in the same transaction as each change to its routing controls. A rule on a \
            cluster's control also applies to the control of that region.""")
    @io.swagger.v3.oas.annotations.parameters.RequestBody(
            required = true,
            content = {
                @Content(mediaType = JSON, schema = @Schema(implementation = SafetyRuleSpec.class)),
                @Content(mediaType = YAML, schema = @Schema(implementation = SafetyRuleSpec.class))
            })
    @ApiResponse(responseCode = "200", description = "The updated rule")
    @ApiResponse(responseCode = "201", description = "The new rule")
    ResponseEntity<SafetyRuleView> declare(
            @PathVariable SafetyRuleId id, @RequestBody SafetyRuleSpec declaration, WriteRequest request) {
        return writes.execute(
                request,
                Optional.of(declaration),
                change -> service.declare(change, request.preconditions(), id, declaration));
    }

    @PutDocument("/{id}/master-switch")
    @Operation(
            operationId = "setMasterSwitch",
            summary = "Set a master switch",
            description = "The rule's routing controls can change only while the switch is on.")
    @ApiResponse(responseCode = "200", description = "The updated rule")
    ResponseEntity<SafetyRuleView> setMasterSwitch(
            @PathVariable SafetyRuleId id, @RequestBody MasterSwitchRequest body, WriteRequest request) {
        return writes.execute(
                request,
                Optional.of(body),
                change -> service.setMasterSwitch(change, request.preconditions(), id, body));
    }

    @DeleteMapping("/{id}")
    @Operation(operationId = "deleteSafetyRule", summary = "Delete a safety rule")
    @ApiResponse(responseCode = "204", description = "Deleted", content = @Content)
    ResponseEntity<?> delete(@PathVariable SafetyRuleId id, WriteRequest request) {
        return writes.execute(request, Optional.empty(), change -> service.delete(change, request.preconditions(), id));
    }
}
