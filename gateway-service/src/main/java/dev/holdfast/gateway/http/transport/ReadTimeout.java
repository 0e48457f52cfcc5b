package dev.holdfast.gateway.http.transport;

import java.time.Duration;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import reactor.core.Disposable;
import reactor.core.Disposables;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.MonoSink;
import reactor.core.publisher.Operators;

/**
 * Limits how long a node may send nothing within one response body. Only time with outstanding demand counts, because a
 * slow client applies backpressure to the node.
 */
public final class ReadTimeout {

    private final Duration timeout;
    private final Timer timer;
    private final LongSupplier nanoClock;

    /** The number of chunks requested but not yet received. */
    private final AtomicLong demand = new AtomicLong();

    private volatile long waitingSince;
    private volatile boolean timedOut;

    /** Schedules cancelable tasks. */
    @FunctionalInterface
    public interface Timer {

        Disposable schedule(Runnable task, Duration delay);
    }

    public ReadTimeout(Duration timeout, Timer timer, LongSupplier nanoClock) {
        this.timeout = timeout;
        this.timer = timer;
        this.nanoClock = nanoClock;
    }

    /** Returns the same chunks, failing with a {@link TimeoutException} if the next one takes too long. */
    <T> Flux<T> apply(Flux<T> chunks) {
        // An error from the timeout publisher would not cancel the body, and the connection would stay open.
        return chunks.doOnRequest(this::onRequest)
                .doOnNext(chunk -> onChunk())
                .takeUntilOther(awaitExpiry())
                .concatWith(Mono.defer(() -> timedOut ? Mono.error(timeoutError()) : Mono.empty()));
    }

    private TimeoutException timeoutError() {
        return new TimeoutException("the node sent no data for " + timeout);
    }

    private void onRequest(long chunks) {
        if (demand.getAndAccumulate(chunks, Operators::addCap) == 0) {
            waitingSince = nanoClock.getAsLong();
        }
    }

    private void onChunk() {
        waitingSince = nanoClock.getAsLong();
        demand.updateAndGet(chunks -> chunks == Long.MAX_VALUE ? chunks : chunks - 1);
    }

    private Mono<Void> awaitExpiry() {
        return Mono.create(sink -> {
            Disposable.Swap nextCheck = Disposables.swap();
            sink.onDispose(nextCheck);
            checkAfter(timeout, sink, nextCheck);
        });
    }

    private void checkAfter(Duration delay, MonoSink<Void> sink, Disposable.Swap nextCheck) {
        nextCheck.replace(timer.schedule(
                () -> {
                    Duration remaining =
                            demand.get() == 0 ? timeout : timeout.minusNanos(nanoClock.getAsLong() - waitingSince);
                    if (remaining.isPositive()) {
                        checkAfter(remaining, sink, nextCheck);
                    } else {
                        timedOut = true;
                        sink.success();
                    }
                },
                delay));
    }
}
