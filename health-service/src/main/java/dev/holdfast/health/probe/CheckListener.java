package dev.holdfast.health.probe;

import dev.holdfast.health.opinion.CheckSample;
import dev.holdfast.model.health.ProbeResult;
import dev.holdfast.model.id.NodeId;
import java.time.Duration;
import java.util.Map;

/** Receives every check that counts. Called on the scheduler's only thread, so it must not block. */
public interface CheckListener {

    /** Called with the complete set of targets. A node whose address has changed is treated as a new node. */
    void onTargetsChanged(Map<NodeId, CheckTarget> targets);

    /** Returns the maximum time from the start of this check to the start of the next. */
    Duration onCheckCompleted(CheckTarget target, CheckSample sample, ProbeResult result);

    /** Called about twenty times per second. */
    void onTick(Duration now);
}
