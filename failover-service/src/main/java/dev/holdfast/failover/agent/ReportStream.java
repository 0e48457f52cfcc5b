package dev.holdfast.failover.agent;

import dev.holdfast.api.agent.AgentStreamApi;
import dev.holdfast.api.agent.ReportUpdate;
import dev.holdfast.api.json.HoldfastJson;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;
import org.springframework.web.client.ResourceAccessException;
import org.springframework.web.client.RestClientException;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.ObjectReader;

/** Reads the updates that one agent sends over one response. */
@FunctionalInterface
public interface ReportStream {

    /** Ignores the fields that an agent of a later version adds. */
    ObjectReader UPDATE_READER = HoldfastJson.tolerantMapper().readerFor(ReportUpdate.class);

    /**
     * Passes each update to the listener, and returns when the agent ends the stream. An interrupt cancels it.
     *
     * @param epoch the cluster's epoch; empty if unknown
     * @throws RestClientException if the request fails, the stream breaks or is canceled, or an update is malformed
     */
    void read(Optional<Long> epoch, Duration interval, Consumer<ReportUpdate> listener);

    /** Returns a stream that reads from the API. */
    static ReportStream of(AgentStreamApi api) {
        return (epoch, interval, listener) -> {
            try (BufferedReader lines = new BufferedReader(new InputStreamReader(
                    api.updates(epoch, Math.toIntExact(interval.toMillis())), StandardCharsets.UTF_8))) {
                for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                    listener.accept(UPDATE_READER.readValue(line));
                }
            } catch (IOException e) {
                throw new ResourceAccessException("The report stream broke: " + e.getMessage(), e);
            } catch (JacksonException e) {
                throw new RestClientException("The report stream has a malformed update: " + e.getMessage(), e);
            }
        };
    }
}
