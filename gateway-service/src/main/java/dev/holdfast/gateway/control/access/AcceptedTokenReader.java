package dev.holdfast.gateway.control.access;

import dev.holdfast.api.access.AcceptedToken;
import dev.holdfast.api.json.HoldfastJson;
import dev.holdfast.gateway.http.tls.InternalClients;
import dev.holdfast.platform.client.Credentials;
import dev.holdfast.platform.discovery.ServiceDirectory;
import dev.holdfast.platform.discovery.ServiceId;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.http.HttpHeaders;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.netty.http.client.HttpClient;

/** Reads the hashes of the stored tokens from any control service. Not thread-safe. */
final class AcceptedTokenReader {

    private static final Logger log = LoggerFactory.getLogger(AcceptedTokenReader.class);

    /** The time after which another replica is asked too. */
    private static final Duration HEDGE_DELAY = Duration.ofMillis(500);

    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    private final ServiceDirectory services;
    private final Credentials credentials;
    private final HttpClient http;
    private volatile Optional<URI> lastResponder = Optional.empty();

    AcceptedTokenReader(ServiceDirectory services, Credentials credentials) {
        this.services = services;
        this.credentials = credentials;
        this.http = InternalClients.configure(HttpClient.create(), credentials);
    }

    /** Blocks, and returns empty if no service responds in time. */
    Optional<List<AcceptedToken>> read() {
        List<URI> replicas = Stream.of(ServiceId.REGION, ServiceId.FAILOVER, ServiceId.HEALTH)
                .flatMap(service -> services.addresses(service).get().stream())
                .toList();
        return Flux.fromStream(Stream.concat(lastResponder.filter(replicas::contains).stream(), replicas.stream())
                        .distinct())
                .index()
                .flatMap(replica ->
                        Mono.delay(HEDGE_DELAY.multipliedBy(replica.getT1())).then(readFrom(replica.getT2())))
                .next()
                .timeout(TIMEOUT, Mono.empty())
                .blockOptional();
    }

    private Mono<List<AcceptedToken>> readFrom(URI replica) {
        return http.headers(headers -> credentials
                        .token()
                        .get()
                        .ifPresent(token -> headers.set(HttpHeaders.AUTHORIZATION, "Bearer " + token)))
                .get()
                .uri(replica.resolve(AcceptedToken.PATH))
                .responseSingle((response, body) -> response.status().code() == 200
                        ? body.asByteArray()
                        : Mono.error(
                                new IOException("status " + response.status().code())))
                .map(json -> List.of(HoldfastJson.tolerantMapper().readValue(json, AcceptedToken[].class)))
                .doOnNext(_ -> lastResponder = Optional.of(replica))
                .doOnError(e -> log.warn("Cannot read the stored tokens from {}: {}", replica, e.toString()))
                .onErrorComplete();
    }
}
