package dev.holdfast.platform.write;

import dev.holdfast.api.access.TokenDirectory;
import dev.holdfast.api.problem.ProblemCode;
import dev.holdfast.api.problem.ProblemException;
import dev.holdfast.platform.store.IdempotencyRecord;
import dev.holdfast.platform.store.StateChange;
import dev.holdfast.platform.web.Caller;
import dev.holdfast.platform.web.WriteRequest;
import java.net.URI;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.springframework.http.HttpHeaders;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import tools.jackson.core.type.TypeReference;
import tools.jackson.databind.json.JsonMapper;

/**
 * Ensures that a request with an {@code Idempotency-Key} takes effect only once. The response is stored in the same
 * transaction as the effect, so a crash cannot separate them.
 */
public final class IdempotencyHandler {

    /** Set to {@code true} on a replayed response. */
    public static final String REPLAYED_HEADER = "Idempotent-Replayed";

    private final String service;
    private final JsonMapper mapper;

    /**
     * Creates a handler for one service.
     *
     * @param service the service that owns the keys
     */
    public IdempotencyHandler(String service, JsonMapper mapper) {
        this.service = service;
        this.mapper = mapper;
    }

    /**
     * The parts of a request that identify a retry.
     *
     * @param key the client's key; empty if it sent none
     * @param target the method, path and query
     * @param body the parsed body; empty if there is none
     */
    public record Request(Optional<String> key, String target, Optional<?> body) {

        public static Request of(WriteRequest write, Optional<?> body) {
            return new Request(write.idempotencyKey(), write.target(), body);
        }
    }

    /**
     * Runs {@code effect} inside {@code change}, or replays the stored response if the same caller has already sent the
     * same request with the same key. Every response of {@code effect} is stored, including rejections. Exceptions are
     * not stored, so the request can be retried.
     *
     * @throws ProblemException if the key was used for a different request
     */
    public ResponseEntity<?> executeOnce(
            StateChange change, Request request, Supplier<? extends ResponseEntity<?>> effect) {
        if (request.key().isEmpty()) {
            return effect.get();
        }
        String key = Caller.current().name() + "/" + request.key().get();
        String digest = TokenDirectory.sha256(request.target() + "\n"
                + request.body().map(mapper::writeValueAsString).orElse(""));
        Optional<IdempotencyRecord> stored = change.idempotencyRecord(service, key);
        if (stored.isPresent()) {
            return replay(stored.get(), digest);
        }
        ResponseEntity<?> response = effect.get();
        change.putIdempotencyRecord(new IdempotencyRecord(
                service,
                key,
                digest,
                response.getStatusCode().value(),
                mapper.writeValueAsString(replayedHeaders(response.getHeaders())),
                response.hasBody() ? mapper.writeValueAsString(response.getBody()) : "",
                change.now()));
        return response;
    }

    private ResponseEntity<?> replay(IdempotencyRecord stored, String digest) {
        if (!stored.requestDigest().equals(digest)) {
            throw ProblemException.ofField(
                    ProblemCode.IDEMPOTENCY_KEY_REUSED,
                    WriteRequest.IDEMPOTENCY_KEY_HEADER,
                    "was used for another request; use a new key for a new request");
        }
        Map<String, String> headers = mapper.readValue(stored.headers(), new TypeReference<>() {});
        ResponseEntity.BodyBuilder response =
                ResponseEntity.status(stored.status()).header(REPLAYED_HEADER, "true");
        headers.forEach(response::header);
        return stored.body().isEmpty() ? response.build() : response.body(mapper.readTree(stored.body()));
    }

    private static Map<String, String> replayedHeaders(HttpHeaders headers) {
        Map<String, String> replayed = new LinkedHashMap<>();
        Optional.ofNullable(headers.getETag()).ifPresent(tag -> replayed.put(HttpHeaders.ETAG, tag));
        Optional.ofNullable(headers.getLocation())
                .map(URI::toString)
                .ifPresent(location -> replayed.put(HttpHeaders.LOCATION, location));
        Optional.ofNullable(headers.getContentType())
                .map(MediaType::toString)
                .ifPresent(type -> replayed.put(HttpHeaders.CONTENT_TYPE, type));
        return replayed;
    }
}
