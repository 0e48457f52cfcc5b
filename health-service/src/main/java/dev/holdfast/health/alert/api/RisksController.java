package dev.holdfast.health.alert.api;

import dev.holdfast.api.Page;
import dev.holdfast.api.VisibleText;
import dev.holdfast.health.alert.decision.Alert;
import dev.holdfast.health.alert.decision.AlertKey;
import dev.holdfast.health.alert.decision.AlertState;
import dev.holdfast.health.alert.decision.ConditionAssessor;
import dev.holdfast.health.alert.decision.Conditions;
import dev.holdfast.health.alert.state.AlertResources;
import dev.holdfast.health.alert.state.AlertSettings;
import dev.holdfast.model.alert.AlertType;
import dev.holdfast.model.alert.Severity;
import dev.holdfast.model.alert.Signal;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.platform.access.ChecksClusterAccess;
import dev.holdfast.platform.access.ClusterAccess;
import dev.holdfast.platform.store.ClusterStateReplica;
import dev.holdfast.platform.store.ClusterStateStore;
import dev.holdfast.platform.store.ReplicaReports;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.tags.Tag;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.springframework.http.MediaType;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** Lists the conditions of all alert rules that hold now. */
@RestController
@Tag(name = "Alerts")
record RisksController(ClusterStateStore store, ReplicaReports reports, AlertSettings settings) {

    /**
     * A condition that holds now, whether or not its alert has fired.
     *
     * @param rule rule whose condition holds
     * @param severity severity of the rule
     * @param labels affected resource
     * @param summary what is wrong now
     * @param nextCommand command to run first. It changes nothing.
     * @param runbookUrl link to the rule's runbook
     * @param alert ID of the firing alert. Absent while it is pending, or suppressed by its cause.
     */
    record RiskView(
            AlertType rule,
            Severity severity,
            Map<String, String> labels,
            String summary,
            String nextCommand,
            String runbookUrl,
            Optional<Long> alert) {}

    @GetMapping(path = "/api/v1/risks", produces = MediaType.APPLICATION_JSON_VALUE)
    @ChecksClusterAccess
    @Operation(operationId = "listRisks", summary = "List current risks", description = """
            Returns every condition of an enabled alert rule that holds now on one page, the most severe first. Includes \
            those that are pending, silenced or suppressed, and firing alerts whose value cannot be measured.""")
    Page<RiskView> list(@RequestParam Optional<ClusterId> cluster) {
        List<ReplicaReports.Report> current = reports.current();
        return store.read(view -> {
            AlertState state = AlertResources.read(view);
            Conditions conditions = ConditionAssessor.assess(
                    ClusterStateReplica.readAll(view),
                    state,
                    view.observers(),
                    current.stream().map(ReplicaReports.Report::service).collect(Collectors.toSet()),
                    current.stream()
                            .flatMap(report -> report.signals().stream())
                            .toList());
            Stream<Signal> unmeasured = state.firing().stream()
                    .filter(alert -> conditions.missing().get(alert.key()) == Conditions.MissingSignal.UNKNOWN)
                    .map(alert -> new Signal(
                            alert.rule(),
                            alert.labels(),
                            1,
                            "Not measured since this was reported: " + alert.summary()));
            Predicate<Optional<ClusterId>> allowed = ClusterAccess.current().filter(view);
            return new Page<>(
                    Stream.concat(conditions.breached(state).stream(), unmeasured)
                            .filter(signal -> {
                                Optional<ClusterId> affected = Signal.clusterOf(signal.labels());
                                return allowed.test(affected)
                                        && (cluster.isEmpty() || affected.isEmpty() || cluster.equals(affected));
                            })
                            .map(signal -> toView(signal, state))
                            .sorted(Comparator.comparing(RiskView::severity).reversed())
                            .toList(),
                    Optional.empty());
        });
    }

    private RiskView toView(Signal signal, AlertState state) {
        return new RiskView(
                signal.rule(),
                state.rule(signal.rule()).severity(),
                new TreeMap<>(signal.labels()),
                VisibleText.sanitize(signal.summary().replaceAll("\\s+", " "), 2000),
                signal.rule().nextCommand(signal.labels()),
                settings.runbookUrl(signal.rule()),
                state.firing().stream()
                        .filter(alert -> alert.key().equals(AlertKey.of(signal)))
                        .map(Alert::id)
                        .findFirst());
    }
}
