package dev.holdfast.gateway.forwarding;

import dev.holdfast.gateway.balancing.ClusterLoadBalancer;
import dev.holdfast.gateway.balancing.ejection.StallDetector;
import dev.holdfast.gateway.balancing.retry.HedgeDelayEstimator;
import dev.holdfast.gateway.balancing.retry.RetryBudget;
import dev.holdfast.gateway.forwarding.overload.AdmissionController;
import java.util.Map;

/**
 * The state that all requests to one cluster share.
 *
 * @param stallDetectors by the node labels of a route, because only nodes that get the same requests can be compared
 */
record ClusterForwardingState(
        ClusterLoadBalancer balancer,
        RetryBudget budget,
        HedgeDelayEstimator hedgeDelayEstimator,
        AdmissionController admission,
        Map<Map<String, String>, StallDetector> stallDetectors) {

    StallDetector stallDetector(Map<String, String> labels, long now) {
        StallDetector known = stallDetectors.get(labels);
        return known != null ? known : stallDetectors.computeIfAbsent(labels, _ -> new StallDetector(now));
    }
}
