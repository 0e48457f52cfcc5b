package dev.holdfast.gateway.balancing.hints;

import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;

/**
 * Settings for sending failure hints to observers.
 *
 * @param observers supplies the current base URLs of all health-service replicas
 * @param serviceToken supplies the current bearer token for calls to other services
 * @param timeout of one call
 * @param interval minimum time between two hints about the same node
 */
public record HintSettings(
        Supplier<List<URI>> observers, Supplier<String> serviceToken, Duration timeout, Duration interval) {

    /** Sends no hints. */
    public static final HintSettings NONE =
            new HintSettings(List::of, () -> "", Duration.ofSeconds(1), Duration.ofSeconds(1));
}
