package dev.holdfast.api;

import dev.holdfast.model.health.ObserverId;
import java.time.Instant;

/**
 * The API representation of an observer.
 *
 * @param id observer ID
 * @param location location from which the observer runs its checks
 * @param live whether the observer has sent a recent heartbeat
 * @param isolated whether the observer considers itself cut off from the network
 * @param votes whether the observer's opinions count, which requires that it is live and not isolated
 * @param declaredObservers total number of observers in this observer's configuration
 * @param heartbeatAt time of the last heartbeat
 */
public record ObserverView(
        ObserverId id,
        String location,
        boolean live,
        boolean isolated,
        boolean votes,
        int declaredObservers,
        Instant heartbeatAt) {}
