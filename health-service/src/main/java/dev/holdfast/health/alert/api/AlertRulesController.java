package dev.holdfast.health.alert.api;

import dev.holdfast.api.Condition;
import dev.holdfast.api.Page;
import dev.holdfast.api.VersionTag;
import dev.holdfast.api.problem.ProblemCode;
import dev.holdfast.api.problem.ProblemException;
import dev.holdfast.health.alert.decision.Alert;
import dev.holdfast.health.alert.decision.AlertRule;
import dev.holdfast.health.alert.decision.AlertState;
import dev.holdfast.health.alert.state.AlertEvent;
import dev.holdfast.health.alert.state.AlertResources;
import dev.holdfast.health.alert.state.AlertSettings;
import dev.holdfast.model.alert.AlertType;
import dev.holdfast.model.journal.JournalEntry;
import dev.holdfast.platform.store.ClusterStateStore;
import dev.holdfast.platform.store.StateView;
import dev.holdfast.platform.web.Caller;
import dev.holdfast.platform.web.PutDocument;
import dev.holdfast.platform.web.WriteRequest;
import dev.holdfast.platform.write.WriteExecutor;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.media.Content;
import io.swagger.v3.oas.annotations.media.Schema;
import io.swagger.v3.oas.annotations.responses.ApiResponse;
import io.swagger.v3.oas.annotations.tags.Tag;
import jakarta.servlet.http.HttpServletResponse;
import jakarta.validation.Valid;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.springframework.http.HttpHeaders;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RestController;

/** Reads and tunes the built-in alert rules. */
@RestController
@RequestMapping(path = "/api/v1/alert-rules", produces = MediaType.APPLICATION_JSON_VALUE)
@Tag(name = "Alerts")
class AlertRulesController {

    private final ClusterStateStore store;
    private final WriteExecutor writes;
    private final AlertSettings settings;

    AlertRulesController(ClusterStateStore store, WriteExecutor writes, AlertSettings settings) {
        this.store = store;
        this.writes = writes;
        this.settings = settings;
    }

    @GetMapping
    @Operation(
            operationId = "listAlertRules",
            summary = "List alert rules",
            description = "Returns all rules on one page.")
    Page<AlertRuleView> list() {
        AlertState state = store.read(AlertResources::read);
        return new Page<>(
                Arrays.stream(AlertType.values())
                        .map(state::rule)
                        .map(rule -> toView(rule, state.firing()))
                        .toList(),
                Optional.empty());
    }

    @GetMapping("/{id}")
    @Operation(operationId = "getAlertRule", summary = "Get an alert rule")
    AlertRuleView get(@PathVariable AlertType id, HttpServletResponse response) {
        AlertRuleView rule = store.read(view -> toView(read(view, id), view.resources(AlertResources.FIRING)));
        // Never 304 Not Modified, because the status changes independently of the version.
        response.setHeader(HttpHeaders.ETAG, VersionTag.of(rule.version()));
        return rule;
    }

    @PutDocument("/{id}")
    @Operation(operationId = "putAlertRule", summary = "Change an alert rule", description = """
            An absent field has its default, so `{}` resets the rule. A new severity applies to new alerts.""")
    @ApiResponse(responseCode = "200", content = @Content(schema = @Schema(implementation = AlertRuleView.class)))
    ResponseEntity<?> put(@PathVariable AlertType id, @Valid @RequestBody AlertRuleSpec body, WriteRequest request) {
        body.threshold().ifPresent(threshold -> validateThreshold(id, threshold));
        String caller = Caller.current().name();
        return writes.execute(request, Optional.of(body), change -> {
            AlertRule existing = read(change, id);
            request.preconditions().require("alert rule " + id, Optional.of(existing.version()));
            AlertRule rule = new AlertRule(
                    id,
                    body.enabled().orElse(true),
                    body.severity().orElse(id.defaultSeverity()),
                    body.pendingPeriod().orElse(id.defaultPendingPeriod()),
                    body.threshold().orElse(id.defaultThreshold()),
                    existing.version());
            if (rule.equals(existing)) {
                return toResponse(change, existing);
            }
            change.record(
                    JournalEntry.of(AlertEvent.ALERT_RULE_CHANGED, caller, caller + " changed alert rule " + id + ".")
                            .with(Map.of(
                                    "rule", id.name(),
                                    "enabled", rule.enabled(),
                                    "severity", rule.severity().name(),
                                    "pendingSeconds", rule.pendingPeriod().toSeconds(),
                                    "threshold", rule.threshold())));
            return toResponse(change, change.put(AlertResources.RULE, rule));
        });
    }

    private static void validateThreshold(AlertType rule, long threshold) {
        if (rule.unit() == AlertType.Unit.NONE) {
            throw ProblemException.ofField(
                    ProblemCode.INVALID_VALUE, "threshold", "must be absent, because " + rule + " has no threshold");
        }
        if (rule.unit() == AlertType.Unit.PERCENT && threshold > 100) {
            throw ProblemException.ofField(
                    ProblemCode.INVALID_VALUE,
                    "threshold",
                    "must be a percentage from 1 to 100 (got " + threshold + ")");
        }
    }

    private static AlertRule read(StateView view, AlertType id) {
        return view.resource(AlertResources.RULE, id).orElseGet(() -> AlertRule.defaultOf(id));
    }

    private ResponseEntity<AlertRuleView> toResponse(StateView view, AlertRule rule) {
        return ResponseEntity.ok()
                .eTag(VersionTag.of(rule.version()))
                .body(toView(rule, view.resources(AlertResources.FIRING)));
    }

    private AlertRuleView toView(AlertRule rule, List<Alert> alerts) {
        AlertType id = rule.id();
        Optional<AlertType.Unit> unit = Optional.of(id.unit()).filter(found -> found != AlertType.Unit.NONE);
        long count = alerts.stream().filter(alert -> alert.rule() == id).count();
        Condition firing = count > 0
                ? new Condition("FIRING", Condition.Status.TRUE, "ALERTS_FIRING", "Firing alerts: " + count + ".")
                : new Condition("FIRING", Condition.Status.FALSE, "NO_ALERTS", "No alert is firing.");
        return new AlertRuleView(
                id,
                rule.version(),
                new AlertRuleSpec(
                        Optional.of(rule.enabled()),
                        Optional.of(rule.severity()),
                        Optional.of(rule.pendingPeriod()),
                        unit.map(_ -> rule.threshold())),
                new AlertRuleStatus(List.of(firing), id.description(), unit, settings.runbookUrl(id)));
    }
}
