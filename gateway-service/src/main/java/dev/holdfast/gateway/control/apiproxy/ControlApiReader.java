package dev.holdfast.gateway.control.apiproxy;

import dev.holdfast.api.json.HoldfastJson;
import dev.holdfast.api.problem.ProblemCode;
import dev.holdfast.api.problem.ProblemException;
import dev.holdfast.platform.client.ReplicaSelector;
import dev.holdfast.platform.discovery.ServiceId;
import io.micrometer.core.instrument.MeterRegistry;
import java.net.URI;
import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpStatus;
import reactor.core.publisher.Mono;
import reactor.netty.http.client.HttpClient;
import tools.jackson.databind.JsonNode;

/** Reads resources from the control services on behalf of a caller of the gateway. Thread-safe. */
public final class ControlApiReader {

    /**
     * A complete response.
     *
     * @param status the HTTP status
     * @param body the resource, or a problem document
     */
    public record Response(int status, JsonNode body) {}

    private record Replicas(Supplier<List<URI>> addresses, ReplicaSelector<URI> selector) {}

    private static final Logger log = LoggerFactory.getLogger(ControlApiReader.class);

    private final HttpClient http;
    private final Duration perTryTimeout;
    private final Map<UpstreamService, Replicas> services = new EnumMap<>(UpstreamService.class);

    ControlApiReader(
            HttpClient http,
            Function<ServiceId, Supplier<List<URI>>> addresses,
            ApiProxySettings settings,
            MeterRegistry meters) {
        this.http = http;
        this.perTryTimeout = settings.perTryTimeout();
        for (UpstreamService upstream : UpstreamService.values()) {
            ReplicaSelector<URI> selector = new ReplicaSelector<>(
                    upstream.service() + "-reader", settings.avoidFailedFor(), System::nanoTime, meters);
            services.put(upstream, new Replicas(addresses.apply(upstream.serviceId()), selector));
        }
    }

    /**
     * Tries the replicas in turn, as the API proxy does. The last one has no timeout.
     *
     * @param target the path and query, such as {@code /api/v1/risks?cluster=db}
     * @param authorization the caller's {@code Authorization} header
     * @return the response, or a {@link ProblemException} if no replica responds
     */
    public Mono<Response> get(UpstreamService upstream, String target, String authorization) {
        Replicas replicas = Objects.requireNonNull(services.get(upstream));
        HttpClient client = http.headers(headers -> headers.set(HttpHeaders.AUTHORIZATION, authorization));
        return Mono.defer(() -> {
            ReplicaSelector<URI> selector = replicas.selector();
            return tryReplicas(selector.attemptOrder(replicas.addresses().get(), 0), selector, client, target);
        });
    }

    private Mono<Response> tryReplicas(
            List<URI> untried, ReplicaSelector<URI> selector, HttpClient client, String target) {
        if (untried.isEmpty()) {
            return Mono.error(new ProblemException(ProblemCode.SERVICE_UNAVAILABLE, "No replica responds."));
        }
        URI replica = untried.getFirst();
        List<URI> others = untried.subList(1, untried.size());
        long startedAt = selector.nanoTime();
        Mono<Response> response = client.get()
                .uri(URI.create(replica.toString().replaceFirst("/+$", "") + target))
                .responseSingle((head, body) -> body.asByteArray()
                        .defaultIfEmpty(new byte[0])
                        .map(json -> new Response(
                                head.status().code(),
                                HoldfastJson.tolerantMapper().readTree(json))));
        if (!others.isEmpty()) {
            response = response.timeout(perTryTimeout)
                    .filter(received -> received.status() != HttpStatus.SERVICE_UNAVAILABLE.value())
                    .switchIfEmpty(Mono.error(() -> new ProblemException(ProblemCode.SERVICE_UNAVAILABLE, "503")));
        }
        return response.doOnNext(_ -> selector.recordResponse(replica, startedAt))
                .doOnCancel(() -> selector.recordCancellation(replica))
                .onErrorResume(failure -> {
                    log.debug("{} failed to serve {}: {}", replica, target, failure.toString());
                    selector.recordFailure(replica, startedAt, failure);
                    return tryReplicas(others, selector, client, target);
                });
    }
}
