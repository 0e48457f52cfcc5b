package dev.holdfast.health.availability;

import dev.holdfast.api.Page;
import dev.holdfast.api.problem.ProblemCode;
import dev.holdfast.api.problem.ProblemException;
import dev.holdfast.api.problem.ProblemType;
import dev.holdfast.api.report.FailoverReport;
import dev.holdfast.api.report.FailoverReportBuilder;
import dev.holdfast.model.availability.Incident;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.journal.EventType;
import dev.holdfast.model.journal.JournalEvent;
import dev.holdfast.model.journal.JournalFilter;
import dev.holdfast.model.topology.Cluster;
import dev.holdfast.platform.access.ChecksClusterAccess;
import dev.holdfast.platform.access.ClusterAccess;
import dev.holdfast.platform.store.AvailabilityHistory;
import dev.holdfast.platform.store.ClusterStateStore;
import dev.holdfast.platform.store.StateView;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.Parameter;
import io.swagger.v3.oas.annotations.tags.Tag;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.springframework.http.MediaType;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** Serves the outages of clusters. */
@RestController
@RequestMapping("/api/v1/incidents")
@Tag(name = "Availability")
record IncidentsController(ClusterStateStore store, AvailabilityHistory history) {

    private static final ProblemType NOT_FOUND = ProblemType.of(404, "incident-not-found", "No such incident");
    private static final String MARKDOWN = "text/markdown;charset=UTF-8";
    private static final int MAX_ACTIONS = 200;

    /** A change shortly before an outage may be its cause, and nodes rejoin shortly after it. */
    private static final Duration CONTEXT = Duration.ofSeconds(30);

    @GetMapping(produces = MediaType.APPLICATION_JSON_VALUE)
    @ChecksClusterAccess
    @Operation(operationId = "listIncidents", summary = "List incidents", description = """
            Returns the outages of the last 400 days, with or without a failover, newest first.""")
    Page<IncidentView> list(
            @RequestParam Optional<ClusterId> cluster,
            @RequestParam(defaultValue = "" + Page.DEFAULT_LIMIT) @Min(1) @Max(Page.MAX_LIMIT) int limit,
            @Parameter(description = "Cursor from `next` of the previous page.") @RequestParam Optional<String> after) {
        ClusterAccess access = ClusterAccess.current();
        Map<ClusterId, Boolean> isDatabase = store
                .read(view -> cluster.isPresent()
                        ? view.cluster(cluster.get()).stream().toList()
                        : view.clusters())
                .stream()
                .filter(access::allows)
                .collect(Collectors.toMap(Cluster::id, found -> found.spec().hasAgents()));
        Optional<Incident> last = after.map(id -> find(id).filter(
                        incident -> isDatabase.containsKey(incident.cluster()))
                .orElseThrow(() -> ProblemException.ofField(
                        ProblemCode.MALFORMED_REQUEST, "after", "must be the `next` cursor of a previous page")));
        List<Incident> incidents = history.incidents(isDatabase.keySet(), last, limit + 1);
        List<FailoverReport> reports = incidents.isEmpty() ? List.of() : reports(cluster);
        return Page.of(
                incidents.stream()
                        .map(incident -> IncidentView.of(
                                incident, isDatabase.getOrDefault(incident.cluster(), false), reports, List.of()))
                        .toList(),
                limit,
                IncidentView::id);
    }

    @GetMapping(path = "/{id}", produces = MediaType.APPLICATION_JSON_VALUE)
    @Operation(
            operationId = "getIncident",
            summary = "Get an incident",
            description = "Includes the actions from the journal.")
    IncidentView get(@PathVariable String id) {
        Incident incident =
                find(id).orElseThrow(() -> new ProblemException(NOT_FOUND, "There is no incident with this ID."));
        Optional<ClusterId> cluster = Optional.of(incident.cluster());
        JournalFilter around = JournalFilter.ALL
                .withCluster(cluster)
                .withFrom(Optional.of(incident.startedAt().minus(CONTEXT)))
                .withTo(
                        incident.ongoing()
                                ? Optional.empty()
                                : Optional.of(incident.until().plus(CONTEXT)));
        return IncidentView.of(
                incident,
                store.read(view -> view.cluster(incident.cluster()))
                        .filter(found -> found.spec().hasAgents())
                        .isPresent(),
                reports(cluster),
                store.read(view -> actions(view, around)));
    }

    /** Includes the global pause, whose events name no cluster. */
    private static List<JournalEvent> actions(StateView view, JournalFilter ofCluster) {
        JournalFilter pauses = ofCluster
                .withCluster(Optional.empty())
                .withTypes(Set.of(EventType.FAILOVER_PAUSED, EventType.FAILOVER_RESUMED));
        return Stream.concat(
                        view.journal(ofCluster, Optional.empty(), MAX_ACTIONS).stream(),
                        view.journal(pauses, Optional.empty(), MAX_ACTIONS).stream()
                                .filter(event -> event.entry().cluster().isEmpty()))
                .sorted(Comparator.comparing(JournalEvent::revision))
                .toList();
    }

    @GetMapping(path = "/{id}/postmortem", produces = MARKDOWN)
    @Operation(
            operationId = "getPostmortem",
            summary = "Export an incident as Markdown",
            description = "Returns a draft of a postmortem.")
    String postmortem(@PathVariable String id) {
        return get(id).toMarkdown();
    }

    private Optional<Incident> find(String id) {
        return Incident.parseClusterId(id).flatMap(_ -> history.incident(id));
    }

    private List<FailoverReport> reports(Optional<ClusterId> cluster) {
        return store.read(view -> view.failoverReports(cluster, FailoverReportBuilder.MAX_EVENTS));
    }
}
