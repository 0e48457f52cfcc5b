package dev.holdfast.gateway.shutdown;

import org.springframework.context.ApplicationListener;
import org.springframework.context.event.ContextClosedEvent;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;

/** Tells long-lived streams that the control plane is shutting down, so that shutdown does not wait for them. */
public final class ControlPlaneShutdownSignal implements ApplicationListener<ContextClosedEvent> {

    private final Sinks.Empty<Void> closing = Sinks.empty();

    /** Returns a {@code Mono} that completes when shutdown begins. */
    public Mono<Void> signal() {
        return closing.asMono();
    }

    @Override
    public void onApplicationEvent(ContextClosedEvent event) {
        closing.tryEmitEmpty().orThrow();
    }
}
