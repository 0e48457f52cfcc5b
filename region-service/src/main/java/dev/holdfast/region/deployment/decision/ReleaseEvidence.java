package dev.holdfast.region.deployment.decision;

import dev.holdfast.model.id.NodeId;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The observations from which a release is analyzed in one region.
 *
 * @param current the new release
 * @param previous the previous release
 * @param history the requests of the previous release before the deployment started
 * @param gatewaysReport whether a gateway responded to the last poll, and so did all that have served the new release
 * @param reportedNodes the nodes whose restart count is currently known
 * @param startFailure why an instance of the new release is not running, as its host or kubelet reports
 */
public record ReleaseEvidence(
        Observed current,
        Observed previous,
        ReleaseStats history,
        boolean gatewaysReport,
        Set<NodeId> reportedNodes,
        Optional<String> startFailure) {

    /** The evidence before the first observation. */
    public static final ReleaseEvidence NONE =
            new ReleaseEvidence(Observed.NOTHING, Observed.NOTHING, ReleaseStats.EMPTY, false, Set.of());

    /**
     * The observations of one release.
     *
     * @param total its requests since the deployment started
     * @param intervals its requests in the last minute, in intervals of 10 s
     * @param restarts the restarts of its instances since the deployment started
     */
    public record Observed(ReleaseStats total, List<ReleaseStats> intervals, int restarts) {

        static final Observed NOTHING = new Observed(ReleaseStats.EMPTY, List.of(), 0);

        public Observed {
            intervals = List.copyOf(intervals);
        }

        /** Returns the requests in the last minute. */
        ReleaseStats recent() {
            return intervals.stream().reduce(ReleaseStats.EMPTY, ReleaseStats::plus);
        }
    }

    public ReleaseEvidence {
        reportedNodes = Set.copyOf(reportedNodes);
    }

    /** Creates the evidence without a start failure. */
    public ReleaseEvidence(
            Observed current,
            Observed previous,
            ReleaseStats history,
            boolean gatewaysReport,
            Set<NodeId> reportedNodes) {
        this(current, previous, history, gatewaysReport, reportedNodes, Optional.empty());
    }

    ReleaseEvidence withStartFailure(Optional<String> failure) {
        return new ReleaseEvidence(current, previous, history, gatewaysReport, reportedNodes, failure);
    }
}
