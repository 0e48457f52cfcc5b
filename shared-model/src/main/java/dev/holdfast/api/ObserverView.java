package dev.holdfast.api;

import dev.holdfast.model.health.ObserverId;
import java.time.Instant;

/** The API representation of an observer. */
public record ObserverView(
        ObserverId id,
        String location,
        boolean live,
        boolean isolated,
        boolean votes,
        int declaredObservers,
        Instant heartbeatAt) {}
