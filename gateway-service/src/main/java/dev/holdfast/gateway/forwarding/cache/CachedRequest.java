package dev.holdfast.gateway.forwarding.cache;

import dev.holdfast.api.problem.ProblemCode;
import dev.holdfast.api.problem.ProblemException;
import dev.holdfast.gateway.balancing.activity.RequestOutcomes;
import dev.holdfast.gateway.forwarding.cache.CacheStatus.ForwardReason;
import dev.holdfast.gateway.forwarding.cache.Freshness.Usability;
import dev.holdfast.gateway.forwarding.cache.RequestCoalescer.Fetch;
import dev.holdfast.gateway.forwarding.cache.RequestCoalescer.FetchKey;
import dev.holdfast.gateway.http.stage.BodyCopier;
import dev.holdfast.gateway.http.stage.ForwardingChain;
import dev.holdfast.gateway.http.stage.OriginalRequest;
import dev.holdfast.gateway.http.stage.Subrequest;
import dev.holdfast.gateway.http.stage.SubrequestResponse;
import dev.holdfast.gateway.routing.RouteMatch;
import dev.holdfast.model.traffic.CacheSettings;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.core.io.buffer.DataBuffer;
import org.springframework.core.io.buffer.DataBufferUtils;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpMethod;
import org.springframework.http.HttpStatus;
import org.springframework.http.server.reactive.ServerHttpRequest;
import org.springframework.http.server.reactive.ServerHttpResponse;
import org.springframework.web.server.ServerWebExchange;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.SignalType;

/**
 * Handles one GET or HEAD request to a cluster with a cache. The client receives either a cached response or a node's
 * streamed response. If a stale response may be served on errors, the client waits no longer than one attempt, and a
 * response that arrives later is still cached.
 */
final class CachedRequest {

    private static final Logger log = LoggerFactory.getLogger(CachedRequest.class);

    /** Statuses for which a stale response is served instead (RFC 5861, section 4). */
    private static final Set<Integer> FAILURE_STATUSES = Set.of(500, 502, 503, 504);

    /** Every response varies by this pseudo-header. Its name is invalid in HTTP, so clients cannot send it. */
    private static final String ROUTE_VARIANT = "(route)";

    private final ResponseCache cache;
    private final ServerWebExchange exchange;
    private final RouteMatch match;
    private final ForwardingChain next;
    private final CacheControl control;
    private final CacheSettings settings;
    private final CacheKey key;
    private final HttpHeaders headers;
    private final boolean head;
    private final long startedAt;
    private final AtomicReference<@Nullable ResponseSource> source = new AtomicReference<>();

    /** The source of the client's response. The first one to be selected wins. */
    private enum ResponseSource {
        NODE,
        CACHE
    }

    CachedRequest(
            ResponseCache cache,
            ServerWebExchange exchange,
            RouteMatch match,
            ForwardingChain next,
            CacheControl control,
            CacheSettings settings) {
        this.cache = cache;
        this.exchange = exchange;
        this.match = match;
        this.next = next;
        this.control = control;
        this.settings = settings;
        ServerHttpRequest request = exchange.getRequest();
        this.key = cache.cacheKey(exchange, match);
        this.headers = selectingHeaders(exchange);
        this.head = request.getMethod().equals(HttpMethod.HEAD);
        this.startedAt = now();
    }

    /** Returns the headers that select a cached response: those that the node receives, and the route's variant. */
    private static HttpHeaders selectingHeaders(ServerWebExchange exchange) {
        OriginalRequest original = OriginalRequest.of(exchange);
        if (original.variant().isEmpty()) {
            return exchange.getRequest().getHeaders();
        }
        HttpHeaders headers = HttpHeaders.copyOf(exchange.getRequest().getHeaders());
        headers.put(ROUTE_VARIANT, original.variant());
        // The response is private even if a filter has moved the credentials to another header.
        original.request()
                .getHeaders()
                .getOrEmpty(HttpHeaders.AUTHORIZATION)
                .forEach(value -> headers.add(HttpHeaders.AUTHORIZATION, value));
        return headers;
    }

    private long now() {
        return cache.clocks().nano().getAsLong();
    }

    Mono<Void> respond() {
        CachedResponse cached = cache.store().find(key, headers);
        Usability usability = usability(cached);
        if (cached != null && usability == Usability.FRESH) {
            return serveCached(cached);
        }
        if (control.has("only-if-cached")) {
            return Mono.error(new ProblemException(
                    ProblemCode.GATEWAY_TIMEOUT,
                    "The request specifies only-if-cached, and the cache has no fresh response."));
        }
        if (!canCoalesce(cached, usability)) {
            return fetch(cached, usability, null);
        }
        FetchKey fetchKey = new FetchKey(key, cache.store().varyValues(key, headers));
        Fetch ownFetch = cache.coalescer().newFetch(fetchKey, startedAt);
        Fetch otherFetch = cache.coalescer().startOrJoin(ownFetch);
        if (otherFetch == null && usability(cache.store().find(key, headers)) == Usability.FRESH) {
            // Another fetch completed between the lookup and the registration of this one.
            ownFetch.complete(true);
            return respond();
        }
        return otherFetch == null ? fetch(cached, usability, ownFetch) : awaitFetch(otherFetch, cached, usability);
    }

    /** Returns whether one response is likely to satisfy both this request and others for the same URI. */
    private boolean canCoalesce(@Nullable CachedResponse cached, Usability usability) {
        boolean getsFullResponse = (cached != null && cached.hasValidator())
                || !(headers.containsHeader(HttpHeaders.IF_NONE_MATCH)
                        || headers.containsHeader(HttpHeaders.IF_MODIFIED_SINCE));
        boolean reusable = cached == null
                || cached.freshness().lifetime().isPositive()
                || usability == Usability.STALE_WHILE_REVALIDATE;
        return !head
                && getsFullResponse
                && reusable
                && control.directives().isEmpty()
                && !headers.containsHeader(HttpHeaders.AUTHORIZATION)
                && !cache.store().isUncacheable(key);
    }

    private Usability usability(@Nullable CachedResponse cached) {
        return cached == null
                ? Usability.MUST_REVALIDATE
                : cached.freshness().usability(cached.age(now()), control, settings.staleIfError());
    }

    /** Returns how long a fetch may delay coalesced requests, or a client that could be served a stale response. */
    private Duration maxWait() {
        return match.retries().slowResponseTime();
    }

    private Mono<Void> awaitFetch(Fetch otherFetch, @Nullable CachedResponse cached, Usability usability) {
        if (cached != null && usability == Usability.STALE_WHILE_REVALIDATE) {
            return serveCached(cached);
        }
        // A request that joins a slow fetch waits only for the remainder of that fetch's time.
        Duration remaining = maxWait().minusNanos(Math.max(now() - startedAt, now() - otherFetch.startedAt()));
        return otherFetch.awaitCompletion(remaining).flatMap(lookUpAgain -> {
            if (lookUpAgain) {
                return respond();
            }
            return cached != null && usability == Usability.STALE_IF_ERROR
                    ? serveCached(cached)
                    : fetch(cached, usability, null);
        });
    }

    /**
     * Forwards the request to a node.
     *
     * @param ownFetch completed once it is known whether the response is cached; null if the request is not coalesced
     */
    private Mono<Void> fetch(@Nullable CachedResponse cached, Usability usability, @Nullable Fetch ownFetch) {
        UpstreamResponse response = new UpstreamResponse(cached, usability, ownFetch);
        Mono<Void> fetched = next.forward(new Subrequest(exchange, upstreamRequest(cached), response), match)
                .doFinally(signal -> response.releaseWaiters(signal == SignalType.CANCEL));
        if (cached == null || usability == Usability.MUST_REVALIDATE) {
            return fetched;
        }
        if (usability == Usability.STALE_WHILE_REVALIDATE && !head) {
            trySelectSource(ResponseSource.CACHE);
            var _ = fetched.subscribe(nothing -> {}, e -> log.debug("Background revalidation of {} failed", key, e));
            return serveCached(cached);
        }
        return withStaleFallback(fetched, cached);
    }

    /** Serves the node's response, or the stale one on failure or timeout. A slow fetch still updates the cache. */
    private Mono<Void> withStaleFallback(Mono<Void> fetched, CachedResponse cached) {
        CompletableFuture<@Nullable Void> inFlight = fetched.toFuture();
        Mono<Void> fromNode = Mono.fromFuture(inFlight, true)
                .then(Mono.defer(() -> isServedFromCache() ? Mono.<Void>never() : Mono.empty()))
                .onErrorResume(e -> {
                    log.debug("Revalidation of {} failed", key, e);
                    if (trySelectSource(ResponseSource.CACHE)) {
                        return serveCached(cached);
                    }
                    return isServedFromCache() ? Mono.never() : Mono.error(e);
                });
        Mono<Void> onTimeout = Mono.delay(maxWait(), cache.clocks().timer())
                .flatMap(tick -> trySelectSource(ResponseSource.CACHE) ? serveCached(cached) : Mono.never());
        return Mono.firstWithSignal(fromNode, onTimeout).doOnCancel(() -> inFlight.cancel(true));
    }

    private boolean isServedFromCache() {
        return source.get() == ResponseSource.CACHE;
    }

    private boolean trySelectSource(ResponseSource candidate) {
        return source.compareAndSet(null, candidate);
    }

    private Mono<Void> serveCached(CachedResponse cached) {
        Duration remaining = remainingTtl(cached);
        String outcome = remaining.isPositive() ? "cached" : "stale";
        return write(cached, CacheStatus.formatHit(remaining)).doFinally(_ -> {
            cache.meters().recordRequest(match.cluster().id(), outcome, now() - startedAt);
            cache.meters()
                    .outcomes()
                    .recordGood(
                            match.cluster().id(),
                            RequestOutcomes.isRelayed(exchange.getRequest().getHeaders()));
        });
    }

    private Duration remainingTtl(CachedResponse response) {
        return response.freshness().lifetime().minus(response.age(now()));
    }

    /** Writes a cached response, or 304 if the client already has it. */
    private Mono<Void> write(CachedResponse cached, String status) {
        ServerHttpResponse clientResponse = exchange.getResponse();
        HttpHeaders response = clientResponse.getHeaders();
        response.addAll(cached.headers());
        response.set(HttpHeaders.AGE, Long.toString(cached.age(now()).toSeconds()));
        response.add(CacheStatus.HEADER, status);
        clientResponse.setRawStatusCode(cached.status());
        boolean isOk = cached.status() == HttpStatus.OK.value();
        Instant modified = Instant.ofEpochMilli(cached.headers().getLastModified());
        if (isOk && exchange.checkNotModified(cached.headers().getETag(), modified)) {
            response.remove(HttpHeaders.CONTENT_LENGTH);
            return clientResponse.setComplete();
        }
        if (cached.status() == HttpStatus.NO_CONTENT.value()) {
            return clientResponse.setComplete();
        }
        response.setContentLength(cached.body().length);
        return clientResponse.writeWith(Mono.just(clientResponse.bufferFactory().wrap(cached.body())));
    }

    /** Builds the request for the node. If there is a cached response, it may outlive the client's request. */
    private ServerHttpRequest upstreamRequest(@Nullable CachedResponse cached) {
        ServerHttpRequest request = exchange.getRequest();
        if (cached == null) {
            return request;
        }
        InetSocketAddress client = request.getRemoteAddress();
        ServerHttpRequest.Builder detached =
                client == null ? request.mutate() : request.mutate().remoteAddress(client);
        if (head || !cached.hasValidator()) {
            return detached.build();
        }
        HttpHeaders cachedHeaders = cached.headers();
        return detached.headers(all -> {
                    all.remove(HttpHeaders.IF_NONE_MATCH);
                    all.remove(HttpHeaders.IF_MODIFIED_SINCE);
                    Optional.ofNullable(cachedHeaders.getFirst(HttpHeaders.ETAG))
                            .ifPresent(tag -> all.set(HttpHeaders.IF_NONE_MATCH, tag));
                    Optional.ofNullable(cachedHeaders.getFirst(HttpHeaders.LAST_MODIFIED))
                            .ifPresent(date -> all.set(HttpHeaders.IF_MODIFIED_SINCE, date));
                })
                .build();
    }

    /** Receives the node's response. */
    private final class UpstreamResponse extends SubrequestResponse {

        private final @Nullable CachedResponse cached;
        private final Usability usability;
        private final @Nullable Fetch ownFetch;
        private final long requestedAt = now();

        UpstreamResponse(@Nullable CachedResponse cached, Usability usability, @Nullable Fetch ownFetch) {
            super(exchange.getResponse().bufferFactory());
            this.cached = cached;
            this.usability = usability;
            this.ownFetch = ownFetch;
        }

        @Override
        protected boolean isAwaited() {
            return !isServedFromCache();
        }

        @Override
        protected boolean isForClient() {
            return cached == null || usability == Usability.MUST_REVALIDATE || source.get() == ResponseSource.NODE;
        }

        @Override
        protected boolean isMirrored() {
            return false;
        }

        /** Notifies coalesced requests whether they must repeat the cache lookup. */
        void releaseWaiters(boolean lookUpAgain) {
            if (ownFetch != null) {
                ownFetch.complete(lookUpAgain);
            }
        }

        @Override
        protected Mono<Void> handleBody(Flux<DataBuffer> body) {
            if (status() == HttpStatus.NOT_MODIFIED.value() && cached != null && cached.hasValidator() && !head) {
                return body.doOnNext(DataBufferUtils::release).then(Mono.defer(() -> onNotModified(cached)));
            }
            if (cached != null && usability != Usability.MUST_REVALIDATE && FAILURE_STATUSES.contains(status())) {
                return Mono.error(new DiscardedResponseException(status()));
            }
            return checkCacheable() ? forwardToClient(copyToCache(body), true) : forwardToClient(body, false);
        }

        private Mono<Void> onNotModified(CachedResponse old) {
            Optional<CachedResponse> revalidated = toCachedResponse(
                    CachePolicy.revalidatedHeaders(old.headers(), getHeaders()), old.status(), old.body());
            updateCache(revalidated);
            CachedResponse current = revalidated.orElse(old);
            if (!trySelectSource(ResponseSource.NODE)) {
                return Mono.empty();
            }
            applyClientHeadersOnCommit();
            return write(current, CacheStatus.formatRevalidated(forwardReason(), remainingTtl(current)));
        }

        /** Applies client-specific headers last, after the response's own headers have been set. */
        private void applyClientHeadersOnCommit() {
            ServerHttpResponse clientResponse = exchange.getResponse();
            clientResponse.beforeCommit(() -> Mono.fromRunnable(() -> applyClientHeaders(clientResponse.getHeaders())));
        }

        private boolean checkCacheable() {
            if (head || !CachePolicy.isCacheableStatus(status())) {
                return false;
            }
            boolean cacheable = !isStreamed()
                    && cache.store().fitsInEntry(getHeaders().getContentLength())
                    && freshness(getHeaders(), status()).isPresent();
            if (!cacheable) {
                updateCache(Optional.empty());
            }
            return cacheable;
        }

        private Flux<DataBuffer> copyToCache(Flux<DataBuffer> body) {
            return new BodyCopier(
                            cache.store(),
                            fullBody -> updateCache(toCachedResponse(getHeaders(), status(), fullBody)),
                            () -> releaseWaiters(false))
                    .tee(body);
        }

        private Mono<Void> forwardToClient(Flux<DataBuffer> body, boolean caching) {
            if (!trySelectSource(ResponseSource.NODE)) {
                return caching
                        ? body.doOnNext(DataBufferUtils::release).then()
                        : Mono.error(new DiscardedResponseException(status()));
            }
            applyClientHeadersOnCommit();
            ServerHttpResponse clientResponse = exchange.getResponse();
            clientResponse.setRawStatusCode(status());
            clientResponse.getHeaders().addAll(getHeaders());
            clientResponse.getHeaders().add(CacheStatus.HEADER, CacheStatus.formatForwarded(forwardReason(), caching));
            return isStreamed()
                    ? clientResponse.writeAndFlushWith(body.map(Flux::just))
                    : clientResponse.writeWith(body);
        }

        private ForwardReason forwardReason() {
            if (cached == null) {
                return ForwardReason.URI_MISS;
            }
            return remainingTtl(cached).isPositive() ? ForwardReason.REQUEST : ForwardReason.STALE;
        }

        private void updateCache(Optional<CachedResponse> response) {
            response.ifPresentOrElse(
                    storable -> cache.store().put(key, storable, requestedAt),
                    () -> cache.store().markUncacheable(key, headers));
            releaseWaiters(response.isPresent());
        }

        private Optional<Freshness> freshness(HttpHeaders response, int status) {
            return CachePolicy.freshness(
                    headers, status, response, cache.clocks().wall().instant());
        }

        /** Builds the cache entry, or returns empty if uncacheable. Its age comes from this response's headers. */
        private Optional<CachedResponse> toCachedResponse(HttpHeaders response, int status, byte[] body) {
            List<String> varyHeaders = new ArrayList<>(CachePolicy.varyHeaders(response));
            varyHeaders.add(ROUTE_VARIANT);
            return freshness(response, status)
                    .map(freshness -> new CachedResponse(
                            status,
                            CachePolicy.storedHeaders(response),
                            body,
                            CachePolicy.varyValues(varyHeaders, headers),
                            freshness,
                            requestedAt - CachePolicy.parseAge(getHeaders()).toNanos()));
        }
    }

    /** Signals that a node's response is needed neither by the client nor by the cache. */
    private static final class DiscardedResponseException extends RuntimeException {

        private static final long serialVersionUID = 1L;

        DiscardedResponseException(int status) {
            super("Discarded a response with status " + status, null, false, false);
        }
    }
}
