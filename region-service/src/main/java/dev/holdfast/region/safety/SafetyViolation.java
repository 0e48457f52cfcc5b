package dev.holdfast.region.safety;

import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.routing.RoutingControlId;
import java.util.List;

/** A reason why a routing control change is unsafe. */
public sealed interface SafetyViolation {

    /** Returns one of the controls in the requested change. */
    RoutingControlId control();

    /**
     * The change violates a safety rule.
     *
     * @param reason what the rule requires, phrased to follow the name of the rule
     */
    record RuleViolation(RoutingControlId control, SafetyRule rule, String reason) implements SafetyViolation {

        /** Returns whether an administrator can override the rule. */
        public boolean canBeOverridden() {
            return !rule.id().equals(SafetyRule.ONE_REGION);
        }
    }

    /** The change would leave these clusters, sorted by ID, without any serving node. */
    record ClustersLeftWithoutNodes(RoutingControlId control, List<ClusterId> clusters) implements SafetyViolation {

        public ClustersLeftWithoutNodes {
            clusters = List.copyOf(clusters);
        }
    }
}
