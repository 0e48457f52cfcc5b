package dev.holdfast.health.watch;

import dev.holdfast.model.health.NodeOpinion;
import dev.holdfast.model.health.Opinion;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.network.Endpoint;
import java.time.Instant;
import java.util.List;

/** An opinion of this observer, which applies to the node only at this address. */
public record LocalOpinion(NodeOpinion opinion, Endpoint address) {

    public NodeId node() {
        return opinion.node();
    }

    public boolean is(Opinion kind) {
        return opinion.opinion() == kind;
    }

    public boolean isDegraded() {
        return opinion.degraded();
    }

    /** Returns when the node recently went DOWN, oldest first. */
    public List<Instant> downTransitions() {
        return opinion.falls();
    }

    /** Returns whether both have the same node, address, opinion and history. The evidence may differ. */
    public boolean agreesWith(LocalOpinion other) {
        return node().equals(other.node())
                && is(other.opinion.opinion())
                && isDegraded() == other.isDegraded()
                && downTransitions().equals(other.downTransitions())
                && address.equals(other.address);
    }
}
