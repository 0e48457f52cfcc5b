package dev.holdfast.api.agent;

import java.io.InputStream;
import java.time.Duration;
import java.util.Optional;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.service.annotation.GetExchange;
import org.springframework.web.service.annotation.HttpExchange;

/** The report stream that each node agent serves to failover-service (ADR 15). */
@HttpExchange("/api/v1/agent")
public interface AgentStreamApi {

    /** The agent ends a stream after this time, so that the caller authenticates again. */
    Duration MAX_DURATION = Duration.ofMinutes(1);

    /**
     * Returns one {@link ReportUpdate} per line, as JSON. The first has a report. The agent ends the stream early if it
     * shuts down, or needs requests as proof that the control plane is reachable. The caller must close the stream.
     *
     * @param epoch as for {@link AgentApi#state}
     * @param intervalMillis the time between two updates, from 1 to 10,000 ms. A change of the server's state is sent at once
     */
    @GetExchange("/updates")
    InputStream updates(@RequestParam Optional<Long> epoch, @RequestParam int intervalMillis);
}
