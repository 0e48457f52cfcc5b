package dev.holdfast.gateway.http;

import dev.holdfast.api.problem.ProblemCode;
import dev.holdfast.api.problem.ProblemException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.springframework.core.io.buffer.DataBuffer;
import org.springframework.core.io.buffer.DataBufferUtils;
import org.springframework.http.server.reactive.ServerHttpRequest;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Operators;

/**
 * Streams a client's request body to a node, and tracks which side is being waited for: the client while the node has
 * demand, and the node while it has none or after the body is complete.
 */
public final class RequestBody {

    private final ServerHttpRequest request;
    private final long maxBytes;
    private final LongSupplier nanoClock;
    private final AtomicLong demand = new AtomicLong();
    private volatile boolean consumed;
    private volatile boolean complete;
    private volatile long lastProgressAt;
    private volatile @Nullable ProblemException clientError;

    public RequestBody(ServerHttpRequest request, long maxBytes, LongSupplier nanoClock) {
        this.request = request;
        this.maxBytes = maxBytes;
        this.nanoClock = nanoClock;
    }

    /** Returns the chunks of the body. Only one attempt can send them. */
    public Flux<DataBuffer> consume() {
        AtomicLong bytes = new AtomicLong();
        return request.getBody()
                .doOnRequest(this::onRequest)
                .<DataBuffer>handle((chunk, sink) -> {
                    onChunk();
                    if (bytes.addAndGet(chunk.readableByteCount()) > maxBytes) {
                        DataBufferUtils.release(chunk);
                        sink.error(tooLargeProblem(maxBytes));
                    } else {
                        sink.next(chunk);
                    }
                })
                .doOnComplete(() -> {
                    lastProgressAt = nanoClock.getAsLong();
                    complete = true;
                })
                .doOnError(
                        e -> clientError = e instanceof ProblemException problem ? problem : incompleteBodyProblem());
    }

    private void onRequest(long chunks) {
        if (demand.getAndAccumulate(chunks, Operators::addCap) == 0) {
            lastProgressAt = nanoClock.getAsLong();
            consumed = true;
        }
    }

    private void onChunk() {
        lastProgressAt = nanoClock.getAsLong();
        demand.updateAndGet(chunks -> chunks == Long.MAX_VALUE ? chunks : chunks - 1);
    }

    /** Returns whether any of the body was requested. It cannot be read again. */
    public boolean isConsumed() {
        return consumed;
    }

    /** Returns the time of the last chunk, the end of the body, or the start of the wait for the client, if later. */
    public long lastProgressAt() {
        return lastProgressAt;
    }

    /** Returns whether the node would accept more data, but the client has not sent it. */
    public boolean isWaitingForClient() {
        return consumed && !complete && demand.get() > 0;
    }

    /** Records that the client has been idle for too long. */
    public void markClientTimedOut() {
        clientError = new ProblemException(
                ProblemCode.REQUEST_TIMEOUT, "Timed out waiting for the rest of the request body.");
    }

    /** Returns the error that the client caused, or null if there is none so far. */
    @Nullable
    public ProblemException clientError() {
        return clientError;
    }

    public static ProblemException tooLargeProblem(long maxBytes) {
        return new ProblemException(
                ProblemCode.DOCUMENT_TOO_LARGE, "The request body exceeds the limit of " + maxBytes + " bytes.");
    }

    private static ProblemException incompleteBodyProblem() {
        return new ProblemException(ProblemCode.MALFORMED_REQUEST, "The request body ended prematurely.");
    }
}
