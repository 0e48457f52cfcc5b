package dev.holdfast.gateway.tcp;

import dev.holdfast.api.agent.AgentAddress;
import dev.holdfast.platform.client.Credentials;
import java.time.Duration;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.netty.http.client.HttpClient;

/** Calls the {@code /primary} role probe of the agent, which requires no token. */
final class HttpPrimaryProbe implements PrimaryProbe {

    private static final Logger log = LoggerFactory.getLogger(HttpPrimaryProbe.class);

    private static final int OK = 200;

    private static final int SERVICE_UNAVAILABLE = 503;

    /** Leaves the agent time to send a negative response before the request times out. */
    private static final Duration WAIT = HttpLagProbe.TIMEOUT.multipliedBy(4).dividedBy(5);

    private final HttpClient http;
    private final Credentials credentials;

    HttpPrimaryProbe(HttpClient http, Credentials credentials) {
        this.credentials = credentials;
        this.http = http.responseTimeout(HttpLagProbe.TIMEOUT);
    }

    @Override
    public void probe(AgentAddress agent, Consumer<Result> callback) {
        queryAgent(agent, "/primary", callback);
    }

    @Override
    public void awaitReady(AgentAddress agent, Consumer<Result> callback) {
        queryAgent(agent, "/primary?wait=" + WAIT.toMillis() + "ms", callback);
    }

    private void queryAgent(AgentAddress agent, String path, Consumer<Result> callback) {
        var _ = HttpLagProbe.getStatus(http, credentials, agent, path)
                .subscribe(status -> callback.accept(toResult(status)), e -> {
                    log.debug("Primary readiness probe of the agent at {} failed", agent.endpoint(), e);
                    callback.accept(Result.UNKNOWN);
                });
    }

    private static Result toResult(int status) {
        return switch (status) {
            case OK -> Result.READY;
            case SERVICE_UNAVAILABLE -> Result.NOT_READY;
            default -> Result.UNKNOWN;
        };
    }
}
