package dev.holdfast.api.host;

import dev.holdfast.model.id.NodeId;
import java.util.List;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.service.annotation.DeleteExchange;
import org.springframework.web.service.annotation.GetExchange;
import org.springframework.web.service.annotation.HttpExchange;
import org.springframework.web.service.annotation.PostExchange;
import org.springframework.web.service.annotation.PutExchange;

/** The API that each host agent serves to region-service. */
@HttpExchange("/api/v1/host/instances")
public interface HostApi {

    /** Returns all instances that the agent was asked to run, including those terminated within the last day. */
    @GetExchange
    List<InstanceReport> instances();

    /**
     * Runs the instance until it is terminated, across failures of its process or of the agent. Idempotent. A different
     * spec for the same instance is rejected. A request for a terminated instance is also rejected, so a delayed
     * request cannot start it again.
     */
    @PutExchange("/{id}")
    InstanceReport run(@PathVariable NodeId id, @RequestBody InstanceSpec spec);

    /**
     * Terminates the instance. Its processes are asked to stop and are killed after the spec's {@code stopTimeout}.
     * Returns immediately; repeat the call until the state is {@link InstanceReport.State#TERMINATED}. An unknown instance
     * is reported as terminated.
     */
    @DeleteExchange("/{id}")
    InstanceReport terminate(@PathVariable NodeId id);

    /**
     * Restarts the instance's process, unless it is not running or {@link InstanceReport#restarts} is no longer
     * {@code restarts}, so a repeated request has no effect. The process is asked to stop and is killed after the spec's
     * {@code stopTimeout}. Returns immediately.
     */
    @PostExchange("/{id}/restart")
    InstanceReport restart(@PathVariable NodeId id, @RequestParam int restarts);

    /** Returns the last 1 to 1000 lines of the instance's output, oldest first. */
    @GetExchange("/{id}/output")
    List<String> output(@PathVariable NodeId id, @RequestParam int lines);
}
