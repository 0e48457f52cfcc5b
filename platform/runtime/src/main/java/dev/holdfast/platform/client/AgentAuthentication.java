package dev.holdfast.platform.client;

import dev.holdfast.api.agent.AgentAddress;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.function.LongSupplier;
import org.springframework.http.HttpRequest;
import org.springframework.http.HttpStatus;
import org.springframework.http.client.ClientHttpRequestExecution;
import org.springframework.http.client.ClientHttpRequestInterceptor;
import org.springframework.http.client.ClientHttpResponse;

/** Adds the identity and the token of one agent to the requests to it. Thread-safe. */
final class AgentAuthentication implements ClientHttpRequestInterceptor {

    /** How long an agent that has accepted only the shared token receives it first, which saves a round trip. */
    static final Duration FALLBACK_DURATION = Duration.ofMinutes(1);

    private final AgentAddress agent;
    private final Credentials credentials;
    private final LongSupplier nanoClock;
    private volatile long fallbackUntil;

    AgentAuthentication(AgentAddress agent, Credentials credentials, LongSupplier nanoClock) {
        this.agent = agent;
        this.credentials = credentials;
        this.nanoClock = nanoClock;
        this.fallbackUntil = nanoClock.getAsLong();
    }

    @Override
    public ClientHttpResponse intercept(HttpRequest request, byte[] body, ClientHttpRequestExecution execution)
            throws IOException {
        request.getHeaders().set(agent.header(), agent.identity());
        Optional<String> serviceToken = credentials.token().get();
        if (serviceToken.isEmpty()) {
            return execution.execute(request, body);
        }
        boolean sharedFirst = nanoClock.getAsLong() - fallbackUntil < 0;
        request.getHeaders().setBearerAuth(deriveToken(sharedFirst, serviceToken.get()));
        ClientHttpResponse response = execution.execute(request, body);
        if (!isRejected(response) || !credentials.sharedTokenAgents().contains(agent)) {
            return response;
        }
        response.close();
        request.getHeaders().setBearerAuth(deriveToken(!sharedFirst, serviceToken.get()));
        ClientHttpResponse second = execution.execute(request, body);
        fallbackUntil = nanoClock.getAsLong() + (sharedFirst || isRejected(second) ? 0 : FALLBACK_DURATION.toNanos());
        return second;
    }

    private String deriveToken(boolean shared, String serviceToken) {
        return shared ? agent.scope().deriveToken(serviceToken) : agent.deriveToken(serviceToken);
    }

    private static boolean isRejected(ClientHttpResponse response) throws IOException {
        return response.getStatusCode().isSameCodeAs(HttpStatus.UNAUTHORIZED);
    }
}
