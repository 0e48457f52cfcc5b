package dev.holdfast.region.request;

import dev.holdfast.platform.store.ClusterStateStore;
import dev.holdfast.platform.store.StateChange;
import dev.holdfast.platform.write.Idempotency;
import dev.holdfast.platform.web.WriteRequest;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import org.springframework.http.ResponseEntity;
import org.springframework.stereotype.Component;

/** Carries out writes: once for each idempotency key, and for a dry run not at all. */
@Component
public final class Writes {

    private final ClusterStateStore store;
    private final Idempotency idempotency;
    private final List<Runnable> listeners = new CopyOnWriteArrayList<>();

    public Writes(ClusterStateStore store, Idempotency idempotency) {
        this.store = store;
        this.idempotency = idempotency;
    }

    /** Tells the listener of each write at once: who follows the store hears of it a moment later. */
    public void onWrite(Runnable listener) {
        listeners.add(listener);
    }

    /**
     * Runs {@code effect} in one transaction and gives its answer, or the remembered one.
     *
     * @param body the document as read; empty when the request has none
     */
    public ResponseEntity<?> perform(
            WriteRequest request, Optional<?> body, Function<? super StateChange, ? extends ResponseEntity<?>> effect) {
        Function<StateChange, ResponseEntity<?>> once =
                change -> idempotency.once(change, Idempotency.Request.of(request, body), () -> effect.apply(change));
        if (!request.dryRun()) {
            ResponseEntity<?> answer = store.change(once);
            listeners.forEach(Runnable::run);
            return answer;
        }
        ResponseEntity<?> answer = store.rehearse(once);
        return ResponseEntity.status(answer.getStatusCode())
                .headers(answer.getHeaders())
                .header(WriteRequest.DRY_RUN_HEADER, "true")
                .body(answer.getBody());
    }
}
