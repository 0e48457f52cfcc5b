package dev.holdfast.health.watch;

import dev.holdfast.model.id.NodeId;
import java.util.Set;

/** Receives changes of this observer's opinions. Called on the check loop's thread, so it must not block. */
public interface OpinionListener {

    /** Called when {@link OpinionTracker#currentOpinion} has changed or the node is no longer checked. */
    void opinionChanged(NodeId node);

    /** Called when {@link OpinionTracker#isolation} has changed. */
    void isolationChanged();

    /** Requests immediate checks of these nodes, because an opinion is waiting for the isolation decision. */
    void requestUrgentChecks(Set<NodeId> nodes);

    /** Requests early checks of these nodes, to determine whether this observer is still isolated. */
    void requestRechecks(Set<NodeId> nodes);
}
