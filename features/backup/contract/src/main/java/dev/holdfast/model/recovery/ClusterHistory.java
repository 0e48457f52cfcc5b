package dev.holdfast.model.recovery;

import dev.holdfast.model.postgres.Timeline;
import jakarta.validation.constraints.NotEmpty;
import java.util.List;
import java.util.Optional;

/**
 * What is known about a cluster's database from its primary, independently of the repository.
 *
 * @param lineage the timelines of the primaries since the last bootstrap or restore, oldest first. A start LSN of zero is
 *     unknown
 * @param highestTimeline the highest timeline ID that a promotion may have used, even one that failed
 * @param systemIdentifier empty if no server of the cluster has reported it
 */
public record ClusterHistory(
        @NotEmpty List<Timeline.Start> lineage, int highestTimeline, Optional<String> systemIdentifier) {

    public ClusterHistory {
        lineage = List.copyOf(lineage);
    }

    /** Returns the timeline of the primary. */
    public int timeline() {
        return lineage.getLast().timeline();
    }

    /** Returns a copy with this identifier, unless it is empty. */
    public ClusterHistory identifiedBy(Optional<String> identifier) {
        return new ClusterHistory(lineage, highestTimeline, identifier.or(() -> systemIdentifier));
    }
}
