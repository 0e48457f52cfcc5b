package dev.holdfast.controller.rollout;

import dev.holdfast.cli.output.Json;
import java.util.Optional;
import tools.jackson.databind.JsonNode;

/**
 * What Holdfast knows about the nodes of a StatefulSet.
 *
 * @param primary empty if the nodes have no primary yet, or never have one
 * @param steady whether no failover is running, suspected or blocked
 * @param single whether the primary is the only node, in all sites
 */
record Roles(Optional<String> primary, boolean steady, boolean single) {

    static final Roles NONE = new Roles(Optional.empty(), true, false);

    /** Reads the view of a cluster's primary, or of the store. */
    static Roles of(JsonNode view, int nodes) {
        return view.hasNonNull("primary")
                ? new Roles(
                        Optional.of(Json.text(view, "primary")),
                        Json.text(view, "phase").equals("STEADY"),
                        nodes == 1)
                : NONE;
    }

    boolean isPrimary(PodState pod) {
        return primary.equals(Optional.of(pod.node()));
    }
}
