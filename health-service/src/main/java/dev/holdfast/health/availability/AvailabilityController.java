package dev.holdfast.health.availability;

import dev.holdfast.api.Page;
import dev.holdfast.api.problem.ProblemException;
import dev.holdfast.model.availability.Rollup;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.topology.Cluster;
import dev.holdfast.platform.access.ChecksClusterAccess;
import dev.holdfast.platform.access.ClusterAccess;
import dev.holdfast.platform.store.AvailabilityHistory;
import dev.holdfast.platform.store.ClusterStateStore;
import dev.holdfast.platform.store.StateView;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.tags.Tag;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.springframework.http.MediaType;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** Serves the availability of clusters. */
@RestController
@RequestMapping(path = "/api/v1", produces = MediaType.APPLICATION_JSON_VALUE)
@Tag(name = "Availability")
record AvailabilityController(ClusterStateStore store, AvailabilityHistory history) {

    @GetMapping("/availability")
    @ChecksClusterAccess
    @Operation(
            operationId = "listAvailability",
            summary = "List the availability of clusters",
            description = "Sorted by ID.")
    Page<AvailabilityView> list(
            @RequestParam(defaultValue = "" + Page.DEFAULT_LIMIT) @Min(1) @Max(Page.MAX_LIMIT) int limit,
            @RequestParam Optional<ClusterId> after) {
        ClusterAccess access = ClusterAccess.current();
        Instant now = store.read(StateView::now);
        List<Cluster> clusters = store.read(StateView::clusters).stream()
                .filter(cluster -> access.allows(cluster)
                        && (after.isEmpty() || cluster.id().compareTo(after.get()) > 0))
                .limit(limit + 1L)
                .toList();
        Map<ClusterId, List<Rollup>> days = ObjectiveReconciler.readDays(history, clusters, now);
        return Page.of(
                clusters.stream()
                        .map(cluster -> AvailabilityView.of(
                                cluster, days.getOrDefault(cluster.id(), List.of()), List.of(), now))
                        .toList(),
                limit,
                view -> view.cluster().value());
    }

    @GetMapping("/clusters/{id}/availability")
    @Operation(operationId = "getAvailability", summary = "Get the availability of a cluster", description = """
            Returns the availability achieved, the error budget that is left, and the time that was not observed.""")
    AvailabilityView get(@PathVariable ClusterId id) {
        Cluster cluster = store.read(view -> view.cluster(id)).orElseThrow(() -> ProblemException.notFound(id));
        Instant now = store.read(StateView::now);
        return AvailabilityView.of(
                cluster,
                ObjectiveReconciler.readDays(history, List.of(cluster), now).getOrDefault(id, List.of()),
                history.rollups(List.of(id), Rollup.Resolution.MINUTE, now.minus(BurnRates.MINUTES_NEEDED)),
                now);
    }
}
