package dev.holdfast.failover.report;

import dev.holdfast.api.Page;
import dev.holdfast.api.problem.ProblemCode;
import dev.holdfast.api.problem.ProblemException;
import dev.holdfast.api.report.FailoverReport;
import dev.holdfast.api.report.FailoverReportBuilder;
import dev.holdfast.model.availability.Incident;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.Revision;
import dev.holdfast.model.replication.FailoverIds;
import dev.holdfast.platform.access.ChecksClusterAccess;
import dev.holdfast.platform.access.ClusterAccess;
import dev.holdfast.platform.store.AvailabilityHistory;
import dev.holdfast.platform.store.ClusterStateStore;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.Parameter;
import io.swagger.v3.oas.annotations.tags.Tag;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.springframework.http.MediaType;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** Serves the reports of the failovers that are still in the journal. */
@RestController
@RequestMapping(path = "/api/v1/failovers", produces = MediaType.APPLICATION_JSON_VALUE)
@Tag(name = "Failover")
record FailoverReportController(ClusterStateStore store, AvailabilityHistory history) {

    @ChecksClusterAccess
    @GetMapping
    @Operation(operationId = "listFailovers", summary = "List failovers", description = """
            Returns up to a few hundred failovers, switchovers and spare activations from the journal, newest \
            first.""")
    Page<FailoverReport> listReports(
            @RequestParam Optional<ClusterId> cluster,
            @RequestParam(defaultValue = "" + Page.DEFAULT_LIMIT) @Min(1) @Max(Page.MAX_LIMIT) int limit,
            @Parameter(description = "Cursor from `next` of the previous page.") @RequestParam Optional<String> after) {
        Optional<Revision> before = after.map(FailoverReportController::parseCursor);
        List<FailoverReport> found = reports(cluster).stream()
                .filter(report -> before.isEmpty() || before.get().isAfter(report.firstRevision()))
                .toList();
        return Page.of(found, limit, report -> report.firstRevision().toString());
    }

    private static Revision parseCursor(String after) {
        try {
            return new Revision(Long.parseLong(after));
        } catch (IllegalArgumentException e) {
            throw ProblemException.ofField(
                    ProblemCode.MALFORMED_REQUEST,
                    "after",
                    "must be the `next` cursor of a previous page (got " + after + ")");
        }
    }

    @GetMapping("/{id}")
    @Operation(operationId = "getFailoverReport", summary = "Get a failover report", description = """
            Includes phase durations, the write outage, data loss, consistency checks and how former primaries \
            rejoined.""")
    FailoverReport getReport(@PathVariable String id) {
        return FailoverIds.parseClusterId(id).map(Optional::of).map(this::reports).orElse(List.of()).stream()
                .filter(report -> report.id().equals(id))
                .findFirst()
                .orElseThrow(() -> new ProblemException(
                        ProblemCode.FAILOVER_NOT_FOUND, "Failover " + id + " was not found in the journal."));
    }

    private List<FailoverReport> reports(Optional<ClusterId> cluster) {
        ClusterAccess access = ClusterAccess.current();
        List<FailoverReport> reports = store.read(view -> access.merge(
                view,
                cluster,
                each -> view.failoverReports(each, FailoverReportBuilder.MAX_EVENTS),
                FailoverReport::firstRevision));
        Map<ClusterId, List<Incident>> incidents = history
                .incidents(
                        reports.stream().map(FailoverReport::cluster).collect(Collectors.toSet()),
                        Optional.empty(),
                        FailoverReportBuilder.MAX_EVENTS)
                .stream()
                .collect(Collectors.groupingBy(Incident::cluster));
        return reports.stream()
                .map(report -> report.measuredBy(incidents.getOrDefault(report.cluster(), List.of())))
                .toList();
    }
}
