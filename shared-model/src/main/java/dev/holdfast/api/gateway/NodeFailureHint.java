package dev.holdfast.api.gateway;

import java.util.Optional;
import java.util.Set;

/**
 * What a gateway tells the observers about a node whose requests fail.
 *
 * @param failures number of failures since the last hint
 * @param lastFailure the kind of the last failure, such as {@code refused}, {@code unreachable} or {@code status-503}
 */
public record NodeFailureHint(Optional<Integer> failures, Optional<String> lastFailure) {

    private static final Set<String> SILENT = Set.of("unreachable", "timeout", "hedged", "stalled");

    /** Returns whether nothing came back from the node, which an observer cannot tell from its own isolation. */
    public boolean reportsSilence() {
        return lastFailure.filter(SILENT::contains).isPresent();
    }
}
