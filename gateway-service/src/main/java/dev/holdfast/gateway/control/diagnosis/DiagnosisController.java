package dev.holdfast.gateway.control.diagnosis;

import dev.holdfast.api.access.ClusterSelection;
import dev.holdfast.api.access.Scope;
import dev.holdfast.api.problem.ProblemException;
import dev.holdfast.gateway.control.apiproxy.ControlApiReader;
import dev.holdfast.gateway.control.apiproxy.UpstreamService;
import dev.holdfast.gateway.control.status.StatusSource;
import dev.holdfast.gateway.control.status.StatusView;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.platform.authentication.TokenIntrospector;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.Parameter;
import io.swagger.v3.oas.annotations.tags.Tag;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpStatus;
import org.springframework.http.MediaType;
import org.springframework.http.server.reactive.ServerHttpRequest;
import org.springframework.security.core.Authentication;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;

/** Serves the diagnosis. It reads the control services with the caller's token, so it reveals nothing more than they do. */
@RestController
@Tag(name = "Status")
public final class DiagnosisController {

    private static final String API = "/api/v1/";

    /** Longer than failover-service waits for agents that do not respond. */
    private static final Duration TIMEOUT = Duration.ofSeconds(15);

    /** Enough for a service that still works although this gateway gets no state. */
    private static final Duration TIMEOUT_WITHOUT_STORE = Duration.ofSeconds(3);

    private static final int CONCURRENT_REQUESTS = 8;

    private final StatusSource source;
    private final ControlApiReader reader;

    DiagnosisController(StatusSource source, ControlApiReader reader) {
        this.source = source;
        this.reader = reader;
    }

    @GetMapping(path = API + "diagnosis", produces = MediaType.APPLICATION_JSON_VALUE)
    @Operation(operationId = "getDiagnosis", summary = "List all risks with their remedies", description = """
            Returns what `holdfast doctor` and the console show. It asks every PostgreSQL agent, which can take 15 s. \
            What cannot be checked is a finding too, so it also works while the store or a control service is down.""")
    Mono<Diagnosis> diagnose(
            @Parameter(description = "Check only this cluster and the control plane.") @RequestParam
                    Optional<ClusterId> cluster,
            ServerHttpRequest request,
            Authentication caller) {
        ClusterSelection readable = TokenIntrospector.holderOf(caller)
                .map(holder -> holder.clustersWith(Scope.READ))
                .orElse(ClusterSelection.NONE);
        StatusView status = select(source.statusOf(readable), cluster);
        if (cluster.isPresent() && status.clusters().isEmpty()) {
            throw ProblemException.notFound(cluster.get());
        }
        String authorization = String.valueOf(request.getHeaders().getFirst(HttpHeaders.AUTHORIZATION));
        String risksQuery = cluster.map(id -> "?cluster=" + id).orElse("");
        List<String> paths = Reports.pathsFor(status, readable.all());
        return Flux.fromIterable(paths)
                .flatMap(
                        path -> read(path, path.equals(Reports.RISKS) ? risksQuery : "", authorization),
                        CONCURRENT_REQUESTS)
                .take(status.storeReachable() ? TIMEOUT : TIMEOUT_WITHOUT_STORE)
                .collectMap(Map.Entry::getKey, Map.Entry::getValue)
                .publishOn(Schedulers.boundedElastic())
                // The status is read again, because waiting may have taken long.
                .map(responses ->
                        Diagnosis.of(select(source.statusOf(readable), cluster), toReports(paths, responses)));
    }

    private static StatusView select(StatusView status, Optional<ClusterId> cluster) {
        return status.withClusters(status.clusters().stream()
                .filter(candidate -> cluster.map(candidate.id()::equals).orElse(true))
                .toList());
    }

    private Mono<Map.Entry<String, ControlApiReader.Response>> read(String path, String query, String authorization) {
        return reader.get(serviceOf(path), API + path + query, authorization)
                .onErrorResume(ProblemException.class, problem -> Mono.just(unavailable(problem.detail())))
                .map(response -> Map.entry(path, response));
    }

    private static Reports toReports(List<String> paths, Map<String, ControlApiReader.Response> responses) {
        Map<String, JsonNode> documents = new HashMap<>();
        List<Reports.Failure> failures = new ArrayList<>();
        for (String path : paths) {
            ControlApiReader.Response response = responses.getOrDefault(path, unavailable("No response in time."));
            if (response.status() == HttpStatus.OK.value()) {
                documents.put(path, response.body());
            } else {
                String reason = response.body().path("detail").asString("HTTP " + response.status() + ".");
                failures.add(new Reports.Failure(serviceOf(path), path, reason));
            }
        }
        return new Reports(documents, failures);
    }

    private static ControlApiReader.Response unavailable(String detail) {
        return new ControlApiReader.Response(
                HttpStatus.SERVICE_UNAVAILABLE.value(),
                JsonNodeFactory.instance.objectNode().put("detail", detail));
    }

    private static UpstreamService serviceOf(String path) {
        return UpstreamService.forPath(API + path).orElseThrow();
    }
}
