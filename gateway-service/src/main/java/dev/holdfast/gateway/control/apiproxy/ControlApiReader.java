package dev.holdfast.gateway.control.apiproxy;

import dev.holdfast.api.json.HoldfastJson;
import dev.holdfast.api.problem.ProblemException;
import dev.holdfast.platform.client.ReplicaSelector;
import dev.holdfast.platform.discovery.ServiceId;
import io.micrometer.core.instrument.MeterRegistry;
import java.net.URI;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.Supplier;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpMethod;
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

    private final HttpClient http;
    private final Map<UpstreamService, ReplicaAttempts> services = new EnumMap<>(UpstreamService.class);

    ControlApiReader(
            HttpClient http,
            Function<ServiceId, Supplier<List<URI>>> addresses,
            ApiProxySettings settings,
            MeterRegistry meters) {
        this.http = http;
        for (UpstreamService upstream : UpstreamService.values()) {
            ReplicaSelector<URI> selector = new ReplicaSelector<>(
                    upstream.service() + "-reader", settings.avoidFailedFor(), System::nanoTime, meters);
            services.put(
                    upstream,
                    new ReplicaAttempts(
                            upstream, addresses.apply(upstream.serviceId()), selector, settings.perTryTimeout()));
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
        return Objects.requireNonNull(services.get(upstream))
                .send(new ReplicaAttempts.Request<>(
                        HttpMethod.GET,
                        target,
                        url -> read(url, authorization),
                        response -> response.status() == HttpStatus.SERVICE_UNAVAILABLE.value()));
    }

    private Mono<Response> read(URI url, String authorization) {
        return http.headers(headers -> headers.set(HttpHeaders.AUTHORIZATION, authorization))
                .get()
                .uri(url)
                .responseSingle((head, body) -> body.asByteArray()
                        .defaultIfEmpty(new byte[0])
                        .map(json -> new Response(
                                head.status().code(),
                                HoldfastJson.tolerantMapper().readTree(json))));
    }
}
