package dev.holdfast.gateway.http.stage;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.springframework.core.io.buffer.DataBuffer;
import reactor.core.publisher.Flux;

/** Copies a body while it is being streamed. The stream may be canceled on any thread. */
public final class BodyCopier {

    private final MemoryBudget budget;
    private final Consumer<byte[]> onComplete;
    private final Runnable onTooLarge;
    private final List<byte[]> chunks = new ArrayList<>();
    private int length;
    private boolean ended;

    /** The memory available for copies. */
    public interface MemoryBudget {

        /** Reserves additional bytes for a body of the given length. If this succeeds, the caller must release them. */
        boolean tryReserve(int length, int additional);

        void release(int length);
    }

    /**
     * Creates a copier. Neither callback runs if the body ends prematurely.
     *
     * @param onComplete receives the copy before the subscriber sees the end of the body
     * @param onTooLarge runs instead, as soon as the copy exceeds the budget
     */
    public BodyCopier(MemoryBudget budget, Consumer<byte[]> onComplete, Runnable onTooLarge) {
        this.budget = budget;
        this.onComplete = onComplete;
        this.onTooLarge = onTooLarge;
    }

    /** Returns the same body, copying each chunk as it passes. */
    public Flux<DataBuffer> tee(Flux<DataBuffer> body) {
        return body.doOnNext(this::add).doOnComplete(this::complete).doFinally(signal -> end());
    }

    private void add(DataBuffer chunk) {
        if (!tryAppend(chunk)) {
            onTooLarge.run();
        }
    }

    /** Returns false once, for the first chunk that exceeds the budget. */
    private synchronized boolean tryAppend(DataBuffer chunk) {
        int additional = chunk.readableByteCount();
        if (ended || additional == 0) {
            return true;
        }
        if (!budget.tryReserve(length, additional)) {
            end();
            return false;
        }
        byte[] copy = new byte[additional];
        chunk.toByteBuffer(chunk.readPosition(), ByteBuffer.wrap(copy), 0, additional);
        chunks.add(copy);
        length += additional;
        return true;
    }

    /** Invokes the callback without holding the lock, because it may do substantial work. */
    private void complete() {
        byte[] copy = joinChunks();
        if (copy != null) {
            onComplete.accept(copy);
        }
    }

    private synchronized byte @Nullable [] joinChunks() {
        if (ended) {
            return null;
        }
        ByteBuffer all = ByteBuffer.allocate(length);
        chunks.forEach(all::put);
        end();
        return all.array();
    }

    private synchronized void end() {
        if (!ended) {
            ended = true;
            chunks.clear();
            budget.release(length);
        }
    }
}
