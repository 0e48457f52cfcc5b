package dev.holdfast.failover.promotion.model;

import dev.holdfast.model.policy.Site;
import java.util.List;

/** The nodes of the cluster state store. Known only if Holdfast runs the store as a replicated cluster. */
public record StorePlacement(List<Member> nodes) {

    /** A primary and a synchronous standby. */
    private static final int REQUIRED_NODES = 2;

    public StorePlacement {
        nodes = List.copyOf(nodes);
    }

    /** Returns whether enough nodes are outside the site, regardless of their current health. */
    public boolean survivesLossOf(Site site) {
        return nodes.stream().filter(node -> !node.isIn(site)).count() >= REQUIRED_NODES;
    }
}
