package dev.holdfast.model.replication;

import static java.util.Objects.requireNonNullElse;

import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * What a node says of writes that others may lack, and of how long it may go on taking them.
 *
 * @param lease how much of its lease is left, zero when it has run out; empty for a node that needs none
 * @param knownEnd up to where it last knew the cluster's log to go: its own when it was the primary, else what its upstream
 *     last told; empty when it has heard of none
 * @param diverged the ends of the logs that were replaced here by other histories, oldest first; the newest few
 * @param drift the most recent drift that the agent has detected since it started, oldest first
 * @param conditions that health checks do not see
 */
public record Exposure(
        Optional<Duration> lease,
        Optional<Lsn> knownEnd,
        List<DivergedTail> diverged,
        List<Drift> drift,
        NodeConditions conditions) {

    public static final Exposure NONE = new Exposure(Optional.empty(), Optional.empty(), List.of());

    @SuppressWarnings("OptionalAssignedToNull") // Absent in the document reaches the constructor as null.
    public Exposure {
        lease = requireNonNullElse(lease, Optional.empty());
        knownEnd = requireNonNullElse(knownEnd, Optional.empty());
        diverged = List.copyOf(requireNonNullElse(diverged, List.of()));
        drift = List.copyOf(requireNonNullElse(drift, List.of()));
        conditions = requireNonNullElse(conditions, NodeConditions.NONE);
    }

    /** Creates the exposure of a node without drift or conditions. */
    public Exposure(Optional<Duration> lease, Optional<Lsn> knownEnd, List<DivergedTail> diverged) {
        this(lease, knownEnd, diverged, List.of(), NodeConditions.NONE);
    }
}
