package dev.holdfast.agent.instance;

import dev.holdfast.api.host.HostApi;
import dev.holdfast.api.host.InstanceReport;
import dev.holdfast.api.host.InstanceSpec;
import dev.holdfast.model.id.NodeId;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.tags.Tag;
import jakarta.validation.Valid;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import java.util.List;
import org.springframework.http.MediaType;
import org.springframework.web.bind.annotation.DeleteMapping;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** Runs, terminates and lists instances. {@link HostApi} is the client interface of this API. */
@RestController
@RequestMapping(path = "/api/v1/host/instances", produces = MediaType.APPLICATION_JSON_VALUE)
@Tag(name = "Host", description = "Agent of a host that runs application instances, called by region-service")
record InstanceController(InstanceManager instanceManager) {

    private static final int MAX_LINES = 1000;

    @GetMapping
    @Operation(
            summary = "List instances",
            description = "Includes active instances and those that were terminated within the last day.")
    List<InstanceReport> instances() {
        return instanceManager.reports();
    }

    @PutMapping("/{id}")
    @Operation(
            summary = "Run an instance",
            description = "The instance runs until it is terminated, even if its process or the agent crashes."
                    + " Repeating the same spec has no effect. A different spec is rejected with"
                    + " instance-spec-conflict, and a spec for a terminated instance with stale-command.")
    InstanceReport run(@PathVariable NodeId id, @Valid @RequestBody InstanceSpec spec) {
        return instanceManager.run(id, spec);
    }

    @DeleteMapping("/{id}")
    @Operation(
            summary = "Terminate an instance",
            description = "Sends SIGTERM to its processes, and SIGKILL after the spec's stopTimeout."
                    + " Responds immediately; repeat the request until the state is TERMINATED.")
    InstanceReport terminate(@PathVariable NodeId id) {
        return instanceManager.terminate(id);
    }

    @PostMapping("/{id}/restart")
    @Operation(
            summary = "Restart an instance",
            description = "Sends SIGTERM to its processes, and SIGKILL after the spec's stopTimeout."
                    + " Has no effect unless the instance is running and has exactly this number of restarts.")
    InstanceReport restart(@PathVariable NodeId id, @RequestParam @Min(0) int restarts) {
        return instanceManager.restart(id, restarts);
    }

    @GetMapping("/{id}/output")
    @Operation(summary = "Get recent output of an instance", description = "Returns lines, oldest first.")
    List<String> output(
            @PathVariable NodeId id, @RequestParam(defaultValue = "100") @Min(1) @Max(MAX_LINES) int lines) {
        return instanceManager.tailOutput(id, lines);
    }
}
