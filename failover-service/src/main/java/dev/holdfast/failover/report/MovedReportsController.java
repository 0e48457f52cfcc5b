package dev.holdfast.failover.report;

import dev.holdfast.api.problem.ProblemCode;
import dev.holdfast.api.problem.ProblemException;
import dev.holdfast.api.version.Version;
import dev.holdfast.platform.access.ChecksClusterAccess;
import dev.holdfast.platform.client.CallFailures;
import dev.holdfast.platform.client.HttpClients;
import dev.holdfast.platform.client.ServiceReplicas;
import dev.holdfast.platform.discovery.ServiceDirectory;
import dev.holdfast.platform.discovery.ServiceId;
import io.micrometer.core.instrument.MeterRegistry;
import io.swagger.v3.oas.annotations.Hidden;
import jakarta.servlet.http.HttpServletRequest;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.Objects;
import java.util.stream.Collectors;
import org.springframework.http.HttpHeaders;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.http.client.ClientHttpResponse;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.client.HttpServerErrorException;
import org.springframework.web.client.ResourceAccessException;
import org.springframework.web.client.RestClient;
import org.springframework.web.client.RestClientException;

/**
 * Forwards the requests for availability and incidents that gateways of version 0.1 send here to health-service, with the
 * caller's token. Delete this class in 0.3.
 */
@Hidden
@RestController
class MovedReportsController {

    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    private final RestClient client;
    private final ServiceReplicas<URI> health;

    MovedReportsController(HttpClients clients, ServiceDirectory services, MeterRegistry meters) {
        this.client = clients.unauthenticatedClient(TIMEOUT);
        this.health = new ServiceReplicas<>(
                () -> services.addresses(ServiceId.HEALTH).get().stream()
                        .distinct()
                        .collect(Collectors.toMap(URI::toString, address -> address)),
                ServiceReplicas.newSelector("health-service", meters));
    }

    @ChecksClusterAccess // In health-service.
    @GetMapping({"/api/v1/availability", "/api/v1/clusters/{id}/availability", "/api/v1/incidents/**"})
    ResponseEntity<byte[]> forward(HttpServletRequest request) {
        String target =
                request.getRequestURI() + (request.getQueryString() == null ? "" : "?" + request.getQueryString());
        try {
            return health.call(replica -> client.get()
                    .uri(replica.resolve(target))
                    .header(HttpHeaders.AUTHORIZATION, request.getHeader(HttpHeaders.AUTHORIZATION))
                    .exchangeForRequiredValue((_, response) -> relay(response)));
        } catch (RestClientException e) {
            throw new ProblemException(
                    ProblemCode.SERVICE_UNAVAILABLE,
                    "No replica of health-service 0.2 or later is available (" + CallFailures.describe(e)
                            + "). Retry shortly.");
        }
    }

    private static ResponseEntity<byte[]> relay(ClientHttpResponse response) throws IOException {
        HttpHeaders headers = response.getHeaders();
        if (Version.isFirstRelease(headers.getFirst(Version.HEADER))) {
            throw new ResourceAccessException("a replica has version 0.1");
        }
        if (response.getStatusCode().is5xxServerError()) {
            throw new HttpServerErrorException(response.getStatusCode());
        }
        return ResponseEntity.status(response.getStatusCode())
                .contentType(Objects.requireNonNullElse(headers.getContentType(), MediaType.APPLICATION_JSON))
                .body(response.getBody().readAllBytes());
    }
}
