package dev.holdfast.region.process;

import dev.holdfast.platform.store.ClusterStateStore;
import dev.holdfast.platform.store.ReplicaReports;
import dev.holdfast.region.store.RegionResources;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.tags.Tag;
import java.util.List;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;

/** Serves {@code /api/v1/processes}. */
@RestController
@Tag(name = "Status")
record ProcessesController(ClusterStateStore store, ReplicaReports reports) {

    @GetMapping("/api/v1/processes")
    @Operation(operationId = "listProcesses", summary = "List processes and their versions", description = """
            Lists the control services, gateways and agents. A process that has stopped can be shown as running for \
            up to 40 seconds.""")
    ProcessesView list() {
        List<ReplicaReports.Report> current = reports.current();
        return store.read(view -> ProcessesView.of(current, view.nodes(), view.resources(RegionResources.HOST)));
    }
}
