package dev.holdfast.gateway.cache;

import dev.holdfast.api.problem.ProblemCode;
import dev.holdfast.api.problem.ProblemException;
import dev.holdfast.gateway.cache.CacheStatus.Forwarded;
import dev.holdfast.gateway.cache.Fills.Fill;
import dev.holdfast.gateway.cache.Freshness.Use;
import dev.holdfast.gateway.routing.RouteMatch;
import dev.holdfast.gateway.stage.BodyCopy;
import dev.holdfast.gateway.stage.Forwarding;
import dev.holdfast.gateway.stage.OwnAnswer;
import dev.holdfast.gateway.stage.OwnExchange;
import dev.holdfast.model.topology.CacheSettings;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.time.Instant;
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
 * A GET or HEAD of a cluster that declares a cache. Its user gets one answer: a kept one, or a node's as it comes. Where a
 * kept one may be given when nodes fail, the user waits for a node no longer than for one try, and the node's answer is
 * still kept when it comes later.
 */
final class CachedRequest {

    private static final Logger log = LoggerFactory.getLogger(CachedRequest.class);

    /** In whose place a kept answer is better (RFC 5861, 4). */
    private static final Set<Integer> FAILURES = Set.of(500, 502, 503, 504);

    private final ResponseCache cache;
    private final Asked asked;
    private final CacheSettings settings;
    private final PageKey key;
    private final HttpHeaders headers;
    private final boolean head;
    private final long begunAt;
    private final AtomicReference<@Nullable Giver> giver = new AtomicReference<>();

    /** What came in, and where it would go without a cache. */
    record Asked(ServerWebExchange exchange, RouteMatch match, Forwarding next, CacheControl control) {}

    /** Whose answer the user gets; the first has the word. */
    private enum Giver {
        NODE,
        CACHE
    }

    CachedRequest(ResponseCache cache, Asked asked, CacheSettings settings) {
        this.cache = cache;
        this.asked = asked;
        this.settings = settings;
        ServerHttpRequest request = asked.exchange().getRequest();
        this.key = cache.key(request, asked.match());
        this.headers = request.getHeaders();
        this.head = request.getMethod().equals(HttpMethod.HEAD);
        this.begunAt = now();
    }

    private long now() {
        return cache.clocks().nano().getAsLong();
    }

    Mono<Void> answer() {
        StoredAnswer kept = cache.store().find(key, headers);
        Use use = use(kept);
        if (kept != null && use == Use.FRESH) {
            return give(kept);
        }
        if (asked.control().has("only-if-cached")) {
            return Mono.error(new ProblemException(
                    ProblemCode.GATEWAY_TIMEOUT, "The cache has no answer, and only a cached one was wanted."));
        }
        if (!isLikeOthers(kept, use)) {
            return ask(kept, use, null);
        }
        Fill mine = cache.fills().of(new Fills.Wanted(key, cache.store().selection(key, headers)), begunAt);
        Fill other = cache.fills().begin(mine);
        return other == null ? ask(kept, use, mine) : waitFor(other, kept, use);
    }

    /** Whether one answer would likely do for this request and others for the page. */
    private boolean isLikeOthers(@Nullable StoredAnswer kept, Use use) {
        boolean getsWhole = (kept != null && kept.hasValidator())
                || !(headers.containsHeader(HttpHeaders.IF_NONE_MATCH)
                        || headers.containsHeader(HttpHeaders.IF_MODIFIED_SINCE));
        boolean lasts = kept == null || kept.freshness().lifetime().isPositive() || use == Use.STALE_WHILE_REVALIDATE;
        return !head
                && getsWhole
                && lasts
                && asked.control().directives().isEmpty()
                && !headers.containsHeader(HttpHeaders.AUTHORIZATION)
                && !cache.store().isNotKept(key);
    }

    private Use use(@Nullable StoredAnswer kept) {
        return kept == null
                ? Use.IF_VALIDATED
                : kept.freshness().use(kept.age(now()), asked.control(), settings.staleIfError());
    }

    /** How long an answer may let others, or a user who could have an older one, wait. */
    private Duration patience() {
        return asked.match().cluster().settings().retries().slowResponseTime();
    }

    private Mono<Void> waitFor(Fill other, @Nullable StoredAnswer kept, Use use) {
        if (kept != null && use == Use.STALE_WHILE_REVALIDATE) {
            return give(kept);
        }
        // Who comes late to an answer that is slow doesn't wait for it as long again.
        Duration left = patience().minusNanos(Math.max(now() - begunAt, now() - other.begunAt()));
        return other.ended(left).flatMap(changes -> {
            if (changes) {
                return answer();
            }
            return kept != null && use == Use.STALE_IF_ERROR ? give(kept) : ask(kept, use, null);
        });
    }

    /** @param mine is ended when it is known what becomes of the answer; null when nobody waits for it */
    private Mono<Void> ask(@Nullable StoredAnswer kept, Use use, @Nullable Fill mine) {
        Answer answer = new Answer(kept, use, mine);
        Mono<Void> answered = asked.next()
                .forward(new OwnExchange(asked.exchange(), request(kept), answer), asked.match())
                .doFinally(signal -> answer.ends(signal == SignalType.CANCEL));
        if (kept == null || use == Use.IF_VALIDATED) {
            return answered;
        }
        if (use == Use.STALE_WHILE_REVALIDATE && !head) {
            takes(Giver.CACHE);
            var _ = answered.subscribe(nothing -> {}, e -> log.debug("no newer answer for {}", key, e));
            return give(kept);
        }
        return orKept(answered, kept);
    }

    /** The nodes' answer, or the kept one when they fail or take too long; they then go on for the cache's sake. */
    private Mono<Void> orKept(Mono<Void> answered, StoredAnswer kept) {
        CompletableFuture<@Nullable Void> underWay = answered.toFuture();
        Mono<Void> fromNode = Mono.fromFuture(underWay, true)
                .then(Mono.defer(() -> isGivenByCache() ? Mono.<Void>never() : Mono.empty()))
                .onErrorResume(e -> {
                    log.debug("no better answer for {}", key, e);
                    if (takes(Giver.CACHE)) {
                        return give(kept);
                    }
                    return isGivenByCache() ? Mono.never() : Mono.error(e);
                });
        Mono<Void> late = Mono.delay(patience(), cache.clocks().timer())
                .flatMap(tick -> takes(Giver.CACHE) ? give(kept) : Mono.never());
        return Mono.firstWithSignal(fromNode, late).doOnCancel(() -> underWay.cancel(true));
    }

    private boolean isGivenByCache() {
        return giver.get() == Giver.CACHE;
    }

    private boolean takes(Giver one) {
        return giver.compareAndSet(null, one);
    }

    private Mono<Void> give(StoredAnswer kept) {
        Duration left = left(kept);
        String outcome = left.isPositive() ? "cached" : "stale";
        return write(kept, CacheStatus.hit(left))
                .doFinally(signal ->
                        cache.meters().requestEnded(asked.match().cluster().id(), outcome, now() - begunAt));
    }

    private Duration left(StoredAnswer answer) {
        return answer.freshness().lifetime().minus(answer.age(now()));
    }

    /** Writes a kept answer, or that it is what the user has already. */
    private Mono<Void> write(StoredAnswer kept, String status) {
        ServerWebExchange exchange = asked.exchange();
        ServerHttpResponse response = exchange.getResponse();
        HttpHeaders answer = response.getHeaders();
        answer.addAll(kept.headers());
        answer.set(HttpHeaders.AGE, Long.toString(kept.age(now()).toSeconds()));
        answer.add(CacheStatus.HEADER, status);
        response.setRawStatusCode(kept.status());
        boolean isOk = kept.status() == HttpStatus.OK.value();
        Instant modified = Instant.ofEpochMilli(kept.headers().getLastModified());
        if (isOk && exchange.checkNotModified(kept.headers().getETag(), modified)) {
            answer.remove(HttpHeaders.CONTENT_LENGTH);
            return response.setComplete();
        }
        if (kept.status() == HttpStatus.NO_CONTENT.value()) {
            return response.setComplete();
        }
        answer.setContentLength(kept.body().length);
        return response.writeWith(Mono.just(response.bufferFactory().wrap(kept.body())));
    }

    /** What nodes are asked. Where there is a kept answer it may outlive the user's own request. */
    private ServerHttpRequest request(@Nullable StoredAnswer kept) {
        ServerHttpRequest request = asked.exchange().getRequest();
        if (kept == null) {
            return request;
        }
        InetSocketAddress client = request.getRemoteAddress();
        ServerHttpRequest.Builder lasting =
                client == null ? request.mutate() : request.mutate().remoteAddress(client);
        if (head || !kept.hasValidator()) {
            return lasting.build();
        }
        HttpHeaders known = kept.headers();
        return lasting.headers(all -> {
                    all.remove(HttpHeaders.IF_NONE_MATCH);
                    all.remove(HttpHeaders.IF_MODIFIED_SINCE);
                    Optional.ofNullable(known.getFirst(HttpHeaders.ETAG))
                            .ifPresent(tag -> all.set(HttpHeaders.IF_NONE_MATCH, tag));
                    Optional.ofNullable(known.getFirst(HttpHeaders.LAST_MODIFIED))
                            .ifPresent(date -> all.set(HttpHeaders.IF_MODIFIED_SINCE, date));
                })
                .build();
    }

    /** What a node answers. */
    private final class Answer extends OwnAnswer {

        private final @Nullable StoredAnswer kept;
        private final Use use;
        private final @Nullable Fill mine;
        private final long askedAt = now();

        Answer(@Nullable StoredAnswer kept, Use use, @Nullable Fill mine) {
            super(asked.exchange().getResponse().bufferFactory());
            this.kept = kept;
            this.use = use;
            this.mine = mine;
        }

        @Override
        protected boolean isAwaited() {
            return !isGivenByCache();
        }

        @Override
        protected boolean isForUser() {
            return kept == null || use == Use.IF_VALIDATED || giver.get() == Giver.NODE;
        }

        @Override
        protected boolean isOfCopy() {
            return false;
        }

        /** Tells those who wait for it whether they have to look anew. */
        void ends(boolean changes) {
            if (mine != null) {
                mine.end(changes);
            }
        }

        @Override
        protected Mono<Void> take(Flux<DataBuffer> body) {
            if (status() == HttpStatus.NOT_MODIFIED.value() && kept != null && kept.hasValidator() && !head) {
                return body.doOnNext(DataBufferUtils::release).then(Mono.defer(() -> stillRight(kept)));
            }
            if (kept != null && use != Use.IF_VALIDATED && FAILURES.contains(status())) {
                return Mono.error(new UnwantedAnswerException(status()));
            }
            return isKeepable() ? passOn(copied(body), true) : passOn(body, false);
        }

        private Mono<Void> stillRight(StoredAnswer old) {
            Optional<StoredAnswer> renewed =
                    stored(CachePolicy.renewed(old.headers(), getHeaders()), old.status(), old.body());
            keep(renewed);
            StoredAnswer now = renewed.orElse(old);
            if (!takes(Giver.NODE)) {
                return Mono.empty();
            }
            changeForUserLast();
            return write(now, CacheStatus.validated(why(), left(now)));
        }

        /** After the headers of the answer itself are there. */
        private void changeForUserLast() {
            ServerHttpResponse response = asked.exchange().getResponse();
            response.beforeCommit(() -> Mono.fromRunnable(() -> changeForUser(response.getHeaders())));
        }

        private boolean isKeepable() {
            if (head || !CachePolicy.isOfPage(status())) {
                return false;
            }
            boolean keepable = !isStreamed()
                    && cache.store().takes(getHeaders().getContentLength())
                    && freshness(getHeaders(), status()).isPresent();
            if (!keepable) {
                keep(Optional.empty());
            }
            return keepable;
        }

        private Flux<DataBuffer> copied(Flux<DataBuffer> body) {
            return new BodyCopy(cache.store(), whole -> keep(stored(getHeaders(), status(), whole)), () -> ends(false))
                    .of(body);
        }

        private Mono<Void> passOn(Flux<DataBuffer> body, boolean copied) {
            if (!takes(Giver.NODE)) {
                return copied
                        ? body.doOnNext(DataBufferUtils::release).then()
                        : Mono.error(new UnwantedAnswerException(status()));
            }
            changeForUserLast();
            ServerHttpResponse response = asked.exchange().getResponse();
            response.setRawStatusCode(status());
            response.getHeaders().addAll(getHeaders());
            response.getHeaders().add(CacheStatus.HEADER, CacheStatus.forwarded(why(), copied));
            return isStreamed() ? response.writeAndFlushWith(body.map(Flux::just)) : response.writeWith(body);
        }

        private Forwarded why() {
            if (kept == null) {
                return Forwarded.URI_MISS;
            }
            return left(kept).isPositive() ? Forwarded.REQUEST : Forwarded.STALE;
        }

        private void keep(Optional<StoredAnswer> answer) {
            answer.ifPresentOrElse(
                    storable -> cache.store().put(key, storable, askedAt),
                    () -> cache.store().putNothing(key, headers));
            ends(answer.isPresent());
        }

        private Optional<Freshness> freshness(HttpHeaders answer, int status) {
            return CachePolicy.freshness(
                    headers, status, answer, cache.clocks().wall().instant());
        }

        /** The answer as it would be kept; its age is told by this one's headers. */
        private Optional<StoredAnswer> stored(HttpHeaders answer, int status, byte[] body) {
            return freshness(answer, status)
                    .map(freshness -> new StoredAnswer(
                            status,
                            CachePolicy.kept(answer),
                            body,
                            CachePolicy.selection(CachePolicy.variesBy(answer), headers),
                            freshness,
                            askedAt - CachePolicy.age(getHeaders()).toNanos()));
        }
    }

    /** A node has answered, and its answer is of no use to anyone. */
    private static final class UnwantedAnswerException extends RuntimeException {

        private static final long serialVersionUID = 1L;

        UnwantedAnswerException(int status) {
            super("an answer of status " + status + " was dropped", null, false, false);
        }
    }
}
