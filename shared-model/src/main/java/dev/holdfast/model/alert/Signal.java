package dev.holdfast.model.alert;

import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.topology.Node;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The current measurement of one alert rule for one resource. A healthy resource has a signal too, so that a missing
 * signal means that the value is unknown.
 *
 * @param labels identify the resource; the keys are the constants of this class
 * @param value in the rule's {@link AlertType#unit() unit}
 * @param summary a sentence that becomes the alert's summary
 */
public record Signal(AlertType rule, Map<String, String> labels, long value, String summary) {

    public static final String REGION = "region";
    public static final String CLUSTER = "cluster";
    public static final String NODE = "node";
    public static final String PLAN = "plan";

    /** A control service, a gateway, a receiver or a part of a cluster. */
    public static final String COMPONENT = "component";

    public static final Set<String> LABELS = Set.of(REGION, CLUSTER, NODE, PLAN, COMPONENT);

    public Signal {
        labels = Map.copyOf(labels);
    }

    /** Returns the signal of a rule without a threshold; {@code problem} is empty if the resource is healthy. */
    public static Signal of(AlertType rule, Map<String, String> labels, Optional<String> problem) {
        return new Signal(rule, labels, problem.isPresent() ? 1 : 0, problem.orElse(""));
    }

    /** Returns the cluster that the labels name, if any. */
    public static Optional<ClusterId> clusterOf(Map<String, String> labels) {
        return Optional.ofNullable(labels.get(CLUSTER)).map(ClusterId::new);
    }

    public static Map<String, String> labelsOf(ClusterId cluster) {
        return Map.of(CLUSTER, cluster.value());
    }

    /** Returns the labels for the requests to a cluster, as the gateways count them. */
    public static Map<String, String> labelsOfRequests(ClusterId cluster) {
        return Map.of(CLUSTER, cluster.value(), COMPONENT, "requests");
    }

    public static Map<String, String> labelsOf(Node node) {
        return Map.of(
                REGION,
                node.region().value(),
                CLUSTER,
                node.cluster().value(),
                NODE,
                node.id().value());
    }
}
