package dev.holdfast.region.request;

import dev.holdfast.platform.store.ClusterStateStore;
import dev.holdfast.platform.store.StateChange;
import dev.holdfast.platform.web.WriteRequest;
import dev.holdfast.platform.write.IdempotencyHandler;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import org.springframework.http.ResponseEntity;
import org.springframework.stereotype.Component;

/** Executes write requests, at most once per idempotency key. Dry runs are rolled back. */
@Component
public final class WriteExecutor {

    private final ClusterStateStore store;
    private final IdempotencyHandler idempotency;
    private final List<Runnable> listeners = new CopyOnWriteArrayList<>();

    public WriteExecutor(ClusterStateStore store, IdempotencyHandler idempotency) {
        this.store = store;
        this.idempotency = idempotency;
    }

    /**
     * Registers a listener that is called immediately after each write, before the change reaches the state replica.
     */
    public void onWrite(Runnable listener) {
        listeners.add(listener);
    }

    /**
     * Runs {@code effect} in one transaction and returns its response, or replays the response stored for the
     * idempotency key.
     *
     * @param body the parsed request body; empty if there is none
     */
    public ResponseEntity<?> execute(
            WriteRequest request, Optional<?> body, Function<? super StateChange, ? extends ResponseEntity<?>> effect) {
        Function<StateChange, ResponseEntity<?>> once = change -> idempotency.executeOnce(
                change, IdempotencyHandler.Request.of(request, body), () -> effect.apply(change));
        if (!request.dryRun()) {
            ResponseEntity<?> response = store.change(once);
            listeners.forEach(Runnable::run);
            return response;
        }
        ResponseEntity<?> response = store.dryRun(once);
        return ResponseEntity.status(response.getStatusCode())
                .headers(response.getHeaders())
                .header(WriteRequest.DRY_RUN_HEADER, "true")
                .body(response.getBody());
    }
}
