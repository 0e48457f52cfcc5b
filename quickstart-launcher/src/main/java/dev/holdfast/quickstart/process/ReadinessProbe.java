package dev.holdfast.quickstart.process;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.List;

/** Checks whether a started process is ready. */
@FunctionalInterface
public interface ReadinessProbe {

    /** The timeout of one attempt. Failed attempts are repeated. */
    Duration PROBE_TIMEOUT = Duration.ofSeconds(2);

    /**
     * Returns false, without throwing, until the process is ready. Called repeatedly.
     *
     * @throws InterruptedException if interrupted while waiting for the process to respond
     */
    boolean isReady() throws InterruptedException;

    /** Ready when every check passes. */
    static ReadinessProbe allOf(List<ReadinessProbe> checks) {
        return () -> {
            for (ReadinessProbe check : checks) {
                if (!check.isReady()) {
                    return false;
                }
            }
            return true;
        };
    }

    /** Ready when a GET request to the address returns 200. */
    static ReadinessProbe httpGet(HttpClient client, URI address) {
        HttpRequest request =
                HttpRequest.newBuilder(address).timeout(PROBE_TIMEOUT).build();
        return () -> {
            try {
                return client.send(request, BodyHandlers.discarding()).statusCode() == 200;
            } catch (IOException e) {
                return false; // The process is not listening yet.
            }
        };
    }
}
