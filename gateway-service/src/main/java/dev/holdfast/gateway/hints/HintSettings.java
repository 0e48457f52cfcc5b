package dev.holdfast.gateway.hints;

import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;

/**
 * Where hints go.
 *
 * @param observers supplies the current base URLs of all health-service replicas
 * @param serviceToken the bearer token that this service calls others with
 * @param timeout of one call
 * @param interval between two hints about one node
 */
public record HintSettings(Supplier<List<URI>> observers, String serviceToken, Duration timeout, Duration interval) {

    /** Nobody is told anything. */
    public static final HintSettings NONE =
            new HintSettings(List::of, "", Duration.ofSeconds(1), Duration.ofSeconds(1));
}
