package dev.holdfast.gateway.http.stage;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.reactivestreams.Publisher;
import org.springframework.core.io.buffer.DataBuffer;
import org.springframework.core.io.buffer.DataBufferFactory;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpStatus;
import org.springframework.http.HttpStatusCode;
import org.springframework.http.ResponseCookie;
import org.springframework.http.server.reactive.ServerHttpResponse;
import org.springframework.util.LinkedMultiValueMap;
import org.springframework.util.MultiValueMap;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Receives the response to a {@link Subrequest} on behalf of the stage that created it. Trailers are dropped. */
public abstract class SubrequestResponse implements ServerHttpResponse {

    private final DataBufferFactory buffers;
    private final HttpHeaders headers = new HttpHeaders();
    private final List<Supplier<? extends Mono<Void>>> beforeCommit = new ArrayList<>();
    private final List<Consumer<HttpHeaders>> clientHeaderChanges = new ArrayList<>();
    private volatile @Nullable HttpStatusCode status;
    private volatile boolean committed;
    private volatile boolean streamed;

    protected SubrequestResponse(DataBufferFactory buffers) {
        this.buffers = buffers;
    }

    /**
     * Handles the response once its status and headers are known. Called at most once.
     *
     * @param body must be consumed and its buffers released, unless this method returns an error
     */
    protected abstract Mono<Void> handleBody(Flux<DataBuffer> body);

    /** Returns whether a client is waiting for the response. May become false while the request is in flight. */
    protected abstract boolean isAwaited();

    /** Returns whether the client receives this response, as far as is known. Called when the request has ended. */
    protected abstract boolean isForClient();

    protected abstract boolean isMirrored();

    final void modifyClientHeaders(Consumer<HttpHeaders> change) {
        clientHeaderChanges.add(change);
    }

    /** Applies the header changes that are specific to this client and must not be cached. */
    protected final void applyClientHeaders(HttpHeaders clientHeaders) {
        clientHeaderChanges.forEach(change -> change.accept(clientHeaders));
    }

    /** Returns the status, which defaults to 200. */
    protected final int status() {
        HttpStatusCode current = status;
        return current == null ? HttpStatus.OK.value() : current.value();
    }

    /** Returns whether each chunk must be flushed to the client immediately, as for server-sent events. */
    protected final boolean isStreamed() {
        return streamed;
    }

    @Override
    public HttpHeaders getHeaders() {
        return headers;
    }

    @Override
    public boolean setStatusCode(@Nullable HttpStatusCode newStatus) {
        status = newStatus;
        return !committed;
    }

    @Override
    public @Nullable HttpStatusCode getStatusCode() {
        return status;
    }

    @Override
    public Mono<Void> writeWith(Publisher<? extends DataBuffer> body) {
        return Mono.defer(() -> {
            committed = true;
            return beforeCommit.isEmpty()
                    ? handleBody(Flux.from(body))
                    : Flux.fromIterable(beforeCommit)
                            .concatMap(Supplier::get)
                            .then(Mono.defer(() -> handleBody(Flux.from(body))));
        });
    }

    @Override
    public Mono<Void> writeAndFlushWith(Publisher<? extends Publisher<? extends DataBuffer>> body) {
        streamed = true;
        return writeWith(Flux.from(body).concatMap(part -> part));
    }

    @Override
    public Mono<Void> setComplete() {
        return committed ? Mono.empty() : writeWith(Flux.empty());
    }

    @Override
    public boolean isCommitted() {
        return committed;
    }

    @Override
    public DataBufferFactory bufferFactory() {
        return buffers;
    }

    @Override
    public void beforeCommit(Supplier<? extends Mono<Void>> action) {
        beforeCommit.add(action);
    }

    /** Returns an empty map, because the cookies of nodes are in the headers. */
    @Override
    public MultiValueMap<String, ResponseCookie> getCookies() {
        return new LinkedMultiValueMap<>();
    }

    @Override
    public void addCookie(ResponseCookie cookie) {
        headers.add(HttpHeaders.SET_COOKIE, cookie.toString());
    }
}
