package dev.holdfast.gateway.control.status;

import dev.holdfast.api.access.ClusterSelection;
import dev.holdfast.api.access.Scope;
import dev.holdfast.api.problem.ProblemCode;
import dev.holdfast.api.problem.ProblemException;
import dev.holdfast.platform.authentication.TokenIntrospector;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.Parameter;
import io.swagger.v3.oas.annotations.media.Content;
import io.swagger.v3.oas.annotations.media.Schema;
import io.swagger.v3.oas.annotations.responses.ApiResponse;
import io.swagger.v3.oas.annotations.tags.Tag;
import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.function.Function;
import java.util.function.Supplier;
import org.springframework.http.HttpMethod;
import org.springframework.http.MediaType;
import org.springframework.http.server.reactive.ServerHttpResponse;
import org.springframework.security.core.Authentication;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RestController;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

/** Serves the system status as seen by this gateway. */
@RestController
@RequestMapping("/api/v1/status")
@Tag(name = "Status")
final class StatusController {

    /** High enough for all operators, and low enough that abandoned streams are harmless. */
    private static final int MAX_STREAMS = 100;

    private final StatusSource status;
    private final Function<Supplier<StatusView>, StatusFeed> newFeed;
    private final StatusFeed sharedFeed;
    private final Semaphore streams = new Semaphore(MAX_STREAMS);

    StatusController(StatusSource status, Function<Supplier<StatusView>, StatusFeed> newFeed) {
        this.status = status;
        this.newFeed = newFeed;
        this.sharedFeed = newFeed.apply(() -> status.statusOf(ClusterSelection.ALL));
    }

    @GetMapping(produces = MediaType.APPLICATION_JSON_VALUE)
    @Operation(
            operationId = "getSystemStatus",
            summary = "Get system status",
            description = "Returns regions, clusters and nodes as this gateway sees them.")
    StatusView status(Authentication caller) {
        return status.statusOf(readable(caller));
    }

    @GetMapping(path = "/stream", produces = MediaType.TEXT_EVENT_STREAM_VALUE)
    @Operation(operationId = "streamSystemStatus", summary = "Stream system status", description = """
            Sends the full status as a server-sent event on connection and after changes, at most five times per \
            second. Use `curl -N`, because Swagger UI cannot display streams.""")
    @ApiResponse(
            responseCode = "200",
            content =
                    @Content(
                            mediaType = MediaType.TEXT_EVENT_STREAM_VALUE,
                            schema = @Schema(implementation = StatusView.class)))
    Mono<Void> stream(@Parameter(hidden = true) HttpMethod method, ServerHttpResponse response, Authentication caller) {
        if (method.equals(HttpMethod.HEAD)) {
            return setStreamHeaders(response).setComplete();
        }
        if (!streams.tryAcquire()) {
            throw new ProblemException(
                    ProblemCode.TOO_MANY_REQUESTS,
                    "This gateway allows at most " + MAX_STREAMS + " concurrent status streams. Close one and retry.");
        }
        ClusterSelection clusters = readable(caller);
        StatusFeed feed = clusters.all() ? sharedFeed : newFeed.apply(() -> status.statusOf(clusters));
        return setStreamHeaders(response)
                .writeAndFlushWith(feed.frames(response.bufferFactory()).takeUntilOther(revocationOf(caller)))
                .doFinally(end -> streams.release());
    }

    /** Emits when the caller's token is no longer accepted. */
    private static Flux<Long> revocationOf(Authentication caller) {
        return TokenIntrospector.revocationOf(caller)
                .map(isRevoked -> Flux.interval(Duration.ofSeconds(1))
                        .onBackpressureDrop()
                        .publishOn(Schedulers.boundedElastic(), 1)
                        .filter(_ -> isRevoked.getAsBoolean()))
                .orElseGet(Flux::never);
    }

    private static ClusterSelection readable(Authentication caller) {
        return TokenIntrospector.holderOf(caller)
                .map(holder -> holder.clustersWith(Scope.READ))
                .orElse(ClusterSelection.NONE);
    }

    private static ServerHttpResponse setStreamHeaders(ServerHttpResponse response) {
        response.getHeaders().setContentType(MediaType.TEXT_EVENT_STREAM);
        response.getHeaders().setCacheControl("no-store");
        return response;
    }
}
