package dev.holdfast.platform.write;

import dev.holdfast.api.json.HoldfastJson;
import dev.holdfast.api.problem.ProblemCode;
import dev.holdfast.api.problem.ProblemException;
import dev.holdfast.platform.authentication.TokenDirectory;
import dev.holdfast.platform.store.ClusterStateStore;
import dev.holdfast.platform.store.IdempotencyRecord;
import dev.holdfast.platform.store.StateChange;
import dev.holdfast.platform.store.TransactionAbortedException;
import dev.holdfast.platform.web.Caller;
import dev.holdfast.platform.web.WriteRequest;
import java.net.URI;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.http.HttpHeaders;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import tools.jackson.core.type.TypeReference;
import tools.jackson.databind.json.JsonMapper;

/**
 * Executes write requests. A dry run is rolled back. A request with an {@code Idempotency-Key} takes effect only once:
 * its response is stored in the same transaction as the effect, so a crash cannot separate them.
 *
 * <p>A service that is cold or short of CPU time responds late instead of failing. The first request of each kind is
 * warmed up without the revision lock, and a transaction that was aborted for being slow is repeated.
 */
public final class WriteExecutor {

    /** Set to {@code true} on a replayed response. */
    public static final String REPLAYED_HEADER = "Idempotent-Replayed";

    /** Each attempt leaves more code loaded and compiled, and lets the changes that waited for it go first. */
    static final int MAX_ATTEMPTS = 4;

    /** No attempt starts later, so that the last one ends before the API proxy's timeout. */
    static final Duration RETRY_PERIOD = Duration.ofSeconds(15);

    private static final Logger log = LoggerFactory.getLogger(WriteExecutor.class);

    private final ClusterStateStore store;
    private final String service;
    private final JsonMapper mapper;

    /** Requests that differ only in a secret must have different digests. */
    private final JsonMapper digestMapper;

    private final List<Runnable> listeners = new CopyOnWriteArrayList<>();

    private final LongSupplier nanoClock;

    /** The classes of the effects that have been warmed up. Each lambda expression has its own class. */
    private final Set<Class<?>> warmedUp = ConcurrentHashMap.newKeySet();

    WriteExecutor(ClusterStateStore store, String service, JsonMapper mapper, LongSupplier nanoClock) {
        this.nanoClock = nanoClock;
        this.store = store;
        this.service = service;
        this.mapper = mapper;
        this.digestMapper = HoldfastJson.writingSecrets(
                mapper, secret -> secret.inlineValue().orElseGet(secret::toString));
    }

    /**
     * Registers a listener that is called immediately after each write, before the change reaches the state replica.
     */
    public void onWrite(Runnable listener) {
        listeners.add(listener);
    }

    /**
     * Runs {@code effect} in one transaction and returns its response, or replays the stored response if the same
     * caller has already sent the same request with the same key. Every response of {@code effect} is stored, including
     * rejections. Exceptions are not stored, so the request can be retried.
     *
     * @param body the parsed request body; empty if there is none
     * @param <T> type of the response body, from which the OpenAPI document takes its schema
     * @return the response for the controller to return. Do not read its body, which is a JSON tree after a replay
     * @throws ProblemException with {@code idempotency-key-reused} if the key was used for a different request
     * @throws TransactionAbortedException if every attempt was too slow; the request has had no effect
     */
    @SuppressWarnings("unchecked") // The body of a replayed response is the stored JSON of a T.
    public <T> ResponseEntity<T> execute(
            WriteRequest request,
            Optional<?> body,
            Function<? super StateChange, ? extends ResponseEntity<? extends T>> effect) {
        Optional<String> digest = request.idempotencyKey()
                .map(_ -> TokenDirectory.sha256(request.target() + "\n"
                        + body.map(digestMapper::writeValueAsString).orElse("")));
        ResponseEntity<?> response = run(
                request,
                effect.getClass(),
                change -> digest.isEmpty()
                        ? effect.apply(change)
                        : executeOnce(change, request, digest.get(), () -> effect.apply(change)));
        if (!request.dryRun()) {
            return (ResponseEntity<T>) response;
        }
        return ResponseEntity.status(response.getStatusCode())
                .headers(response.getHeaders())
                .header(WriteRequest.DRY_RUN_HEADER, "true")
                .body((T) response.getBody());
    }

    /**
     * Runs {@code effect} in one transaction and ignores the idempotency key. For requests whose response is known only
     * after the commit.
     */
    public <T> T executeWithoutReplay(WriteRequest request, Function<StateChange, T> effect) {
        return run(request, effect.getClass(), effect);
    }

    private <T> T run(WriteRequest request, Class<?> kind, Function<StateChange, T> effect) {
        long startedAt = nanoClock.getAsLong();
        for (int attempt = 1; ; attempt++) {
            try {
                if (!warmedUp.contains(kind)) {
                    ChangeWarmUp.run(store, effect);
                    warmedUp.add(kind);
                }
                return runTransaction(request, effect);
            } catch (TransactionAbortedException e) {
                if (attempt == MAX_ATTEMPTS || nanoClock.getAsLong() - startedAt > RETRY_PERIOD.toNanos()) {
                    throw e;
                }
                log.warn("Repeating the transaction of a write request: {}", e.getMessage());
            }
        }
    }

    private <T> T runTransaction(WriteRequest request, Function<StateChange, T> effect) {
        if (request.dryRun()) {
            return store.dryRun(effect);
        }
        T result = store.change(effect);
        listeners.forEach(Runnable::run);
        return result;
    }

    private ResponseEntity<?> executeOnce(
            StateChange change, WriteRequest request, String digest, Supplier<ResponseEntity<?>> effect) {
        String key = Caller.current().name() + "/" + request.idempotencyKey().orElseThrow();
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
