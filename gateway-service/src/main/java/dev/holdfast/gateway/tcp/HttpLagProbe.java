package dev.holdfast.gateway.tcp;

import dev.holdfast.api.agent.AgentAddress;
import dev.holdfast.platform.client.Credentials;
import java.time.Duration;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Mono;
import reactor.netty.http.client.HttpClient;

/** Calls the {@code /replica} role probe of the agent, which requires no token. */
final class HttpLagProbe implements LagProbe {

    private static final Logger log = LoggerFactory.getLogger(HttpLagProbe.class);

    /** Shorter than the probe interval, so that responses cannot arrive out of order. */
    static final Duration TIMEOUT = Duration.ofMillis(500);

    private static final int OK = 200;

    private final HttpClient http;
    private final Credentials credentials;

    HttpLagProbe(HttpClient http, Credentials credentials) {
        this.credentials = credentials;
        this.http = http.responseTimeout(TIMEOUT);
    }

    @Override
    public void probe(AgentAddress agent, long maximumLag, Consumer<Boolean> withinLag) {
        var _ = getStatus(http, credentials, agent, "/replica?lag=" + maximumLag)
                .subscribe(status -> withinLag.accept(status == OK), e -> {
                    log.debug("Replication lag probe of the agent at {} failed", agent.endpoint(), e);
                    withinLag.accept(false);
                });
    }

    /** Emits the status of the response. Reads the body, because Reactor Netty otherwise closes the connection. */
    static Mono<Integer> getStatus(HttpClient http, Credentials credentials, AgentAddress agent, String path) {
        return http.headers(headers -> headers.set(agent.header(), agent.identity()))
                .get()
                .uri(credentials.urlOf(agent.endpoint()) + path)
                .response((response, body) ->
                        body.then(Mono.just(response.status().code())))
                .single()
                .timeout(TIMEOUT);
    }
}
