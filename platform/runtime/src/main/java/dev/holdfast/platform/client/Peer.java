package dev.holdfast.platform.client;

import dev.holdfast.api.version.ProcessView;
import dev.holdfast.api.version.Version;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.function.LongSupplier;
import org.springframework.http.HttpRequest;
import org.springframework.http.client.ClientHttpRequestExecution;
import org.springframework.http.client.ClientHttpRequestInterceptor;
import org.springframework.http.client.ClientHttpResponse;

/** Learns the version and the reachability of one Holdfast process from the requests to it. Thread-safe. */
final class Peer implements ClientHttpRequestInterceptor {

    /** Longer than an agent's report stream, which is a single request. */
    static final Duration OBSERVATION_LIFETIME = Duration.ofSeconds(90);

    private record Contact(boolean succeeded, long atNanos) {}

    private final LongSupplier nanoClock;
    private volatile Optional<Version> version = Optional.empty();
    private volatile Optional<Contact> lastContact = Optional.empty();

    Peer(LongSupplier nanoClock) {
        this.nanoClock = nanoClock;
    }

    /** Returns the version in the latest response that had one. */
    Optional<Version> version() {
        return version;
    }

    /** Returns what the latest request showed, or empty if there was none recently. */
    Optional<ProcessView> describe(String component, String id, Instant now) {
        return lastContact.flatMap(contact -> {
            Duration age = Duration.ofNanos(nanoClock.getAsLong() - contact.atNanos());
            return age.compareTo(OBSERVATION_LIFETIME) < 0
                    ? Optional.of(ProcessView.observed(component, id, contact.succeeded(), version, now.minus(age)))
                    : Optional.empty();
        });
    }

    @Override
    public ClientHttpResponse intercept(HttpRequest request, byte[] body, ClientHttpRequestExecution execution)
            throws IOException {
        try {
            ClientHttpResponse response = execution.execute(request, body);
            // Without the header, the process has rejected the token, or something else has responded.
            Optional<Version> reported = Version.parse(response.getHeaders().getFirst(Version.HEADER));
            if (reported.isPresent()) {
                version = reported;
            }
            lastContact = Optional.of(new Contact(reported.isPresent(), nanoClock.getAsLong()));
            return response;
        } catch (IOException e) {
            // A request that the caller canceled says nothing about the peer.
            if (!Thread.currentThread().isInterrupted()) {
                lastContact = Optional.of(new Contact(false, nanoClock.getAsLong()));
            }
            throw e;
        }
    }
}
