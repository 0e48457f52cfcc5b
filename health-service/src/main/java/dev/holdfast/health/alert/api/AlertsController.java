package dev.holdfast.health.alert.api;

import dev.holdfast.api.Page;
import dev.holdfast.api.VisibleText;
import dev.holdfast.api.problem.ProblemException;
import dev.holdfast.api.problem.ProblemType;
import dev.holdfast.health.alert.decision.Alert;
import dev.holdfast.health.alert.decision.AlertState;
import dev.holdfast.health.alert.state.AlertEvent;
import dev.holdfast.health.alert.state.AlertResources;
import dev.holdfast.health.alert.state.AlertSettings;
import dev.holdfast.health.alert.state.AlertView;
import dev.holdfast.model.alert.AlertType;
import dev.holdfast.model.alert.Severity;
import dev.holdfast.model.alert.Signal;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.platform.access.ChecksClusterAccess;
import dev.holdfast.platform.access.ClusterAccess;
import dev.holdfast.platform.store.ClusterStateStore;
import dev.holdfast.platform.store.StateView;
import dev.holdfast.platform.web.Caller;
import dev.holdfast.platform.web.WriteRequest;
import dev.holdfast.platform.write.WriteExecutor;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.Parameter;
import io.swagger.v3.oas.annotations.media.Content;
import io.swagger.v3.oas.annotations.media.Schema;
import io.swagger.v3.oas.annotations.responses.ApiResponse;
import io.swagger.v3.oas.annotations.tags.Tag;
import jakarta.validation.Valid;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import jakarta.validation.constraints.Pattern;
import jakarta.validation.constraints.Size;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** Lists and acknowledges alerts. */
@RestController
@RequestMapping(path = "/api/v1/alerts", produces = MediaType.APPLICATION_JSON_VALUE)
@Tag(name = "Alerts")
class AlertsController {

    private static final ProblemType NOT_FOUND = ProblemType.of(404, "alert-not-found", "No such alert");
    private static final int SCAN_BATCH = 500;

    /**
     * The acknowledgment of an alert.
     *
     * @param comment comment for other operators. None by default.
     */
    record AcknowledgeRequest(
            Optional<@Size(max = 500) @Pattern(regexp = VisibleText.PATTERN, message = VisibleText.MESSAGE) String>
                    comment) {}

    private final ClusterStateStore store;
    private final WriteExecutor writes;
    private final AlertSettings settings;

    AlertsController(ClusterStateStore store, WriteExecutor writes, AlertSettings settings) {
        this.store = store;
        this.writes = writes;
        this.settings = settings;
    }

    @GetMapping
    @ChecksClusterAccess
    @Operation(operationId = "listAlerts", summary = "List alerts", description = """
            Lists the firing alerts, or those that resolved in the last 30 days, newest first.""")
    Page<AlertView> list(
            @Parameter(description = "Selects firing or resolved alerts.") @RequestParam(defaultValue = "FIRING")
                    AlertView.State state,
            @Parameter(description = "Filters by severity.") @RequestParam Optional<Severity> severity,
            @Parameter(description = "Filters by rule.") @RequestParam Optional<AlertType> rule,
            @RequestParam Optional<ClusterId> cluster,
            @RequestParam(defaultValue = "" + Page.DEFAULT_LIMIT) @Min(1) @Max(Page.MAX_LIMIT) int limit,
            @RequestParam Optional<@Min(0) Long> after) {
        Predicate<Alert> filter =
                alert -> severity.map(alert.severity()::equals).orElse(true)
                        && rule.map(alert.rule()::equals).orElse(true)
                        && cluster.map(id -> id.value().equals(alert.labels().get(Signal.CLUSTER)))
                                .orElse(true);
        long before = after.orElse(Long.MAX_VALUE);
        return store.read(view -> {
            AlertState current = AlertResources.read(view);
            boolean firing = state == AlertView.State.FIRING;
            Stream<Alert> alerts = firing
                    ? current.firing().reversed().stream().filter(alert -> alert.id() < before)
                    : resolvedBefore(view, before);
            Predicate<Optional<ClusterId>> allowed = ClusterAccess.current().filter(view);
            List<Alert> found = alerts.filter(filter)
                    .filter(alert -> allowed.test(Signal.clusterOf(alert.labels())))
                    .limit(limit + 1L)
                    .toList();
            Optional<String> next = found.size() <= limit
                    ? Optional.empty()
                    : Optional.of(found.get(limit - 1))
                            .map(last -> Long.toString(
                                    firing ? last.id() : last.version().value()));
            return new Page<>(
                    found.stream()
                            .limit(limit)
                            .map(alert -> toView(alert, current))
                            .toList(),
                    next);
        });
    }

    @GetMapping("/{id}")
    @Operation(operationId = "getAlert", summary = "Get an alert")
    AlertView get(@PathVariable @Min(1) long id) {
        return store.read(view -> toView(require(view, id), AlertResources.read(view)));
    }

    @PostMapping("/{id}/acknowledge")
    @Operation(operationId = "acknowledgeAlert", summary = "Acknowledge an alert", description = """
            Shows others that the caller is working on the alert. It keeps firing; create a silence to stop \
            notifications.""")
    @ApiResponse(responseCode = "200", content = @Content(schema = @Schema(implementation = AlertView.class)))
    ResponseEntity<?> acknowledge(
            @PathVariable @Min(1) long id,
            @Valid @RequestBody(required = false) @Nullable AcknowledgeRequest body,
            WriteRequest request) {
        String caller = Caller.current().name();
        Optional<String> comment = Optional.ofNullable(body).flatMap(AcknowledgeRequest::comment);
        return writes.execute(request, comment, change -> {
            // Searching the history would hold the revision lock for too long.
            Alert alert = change.resource(AlertResources.FIRING, id)
                    .orElseThrow(() -> new ProblemException(NOT_FOUND, "Alert " + id + " is not firing."));
            request.preconditions().require("alert " + id, Optional.of(alert.version()));
            String message = "%s acknowledged alert %d (%s)%s"
                    .formatted(
                            caller,
                            id,
                            alert.rule(),
                            comment.map(text -> ": " + text).orElse("."));
            change.record(AlertResources.event(AlertEvent.ALERT_ACKNOWLEDGED, caller, alert, message));
            Alert stored = change.put(
                    AlertResources.FIRING,
                    alert.withAcknowledgement(Optional.of(new Alert.Acknowledgement(caller, change.now(), comment))));
            return ResponseEntity.ok(toView(stored, AlertResources.read(change)));
        });
    }

    private AlertView toView(Alert alert, AlertState state) {
        return AlertView.of(alert, state.silencesOf(alert.key()), settings);
    }

    private static Alert require(StateView view, long id) {
        return find(view, id).orElseThrow(() -> new ProblemException(NOT_FOUND, "Alert " + id + " does not exist."));
    }

    static Optional<Alert> find(StateView view, long id) {
        return view.resource(AlertResources.FIRING, id)
                .or(() -> resolvedBefore(view, Long.MAX_VALUE)
                        .takeWhile(alert -> alert.version().value() > id)
                        .filter(alert -> alert.id() == id)
                        .findFirst());
    }

    /** Reads the history lazily, newest first. */
    private static Stream<Alert> resolvedBefore(StateView view, long revision) {
        return Stream.iterate(
                        AlertResources.resolvedBefore(view, revision, SCAN_BATCH),
                        batch -> !batch.isEmpty(),
                        batch -> AlertResources.resolvedBefore(
                                view, batch.getLast().version().value(), SCAN_BATCH))
                .flatMap(List::stream);
    }
}
