package dev.holdfast.region.model.deployment;

import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.id.RegionId;
import dev.holdfast.model.id.Revision;
import java.time.Instant;

/**
 * The latest restart of an unhealthy instance or pod of an application in one region.
 *
 * @param restarts how many restarts the instance had before; identifies the process to stop
 * @param attempt 1, or the number of consecutive restarts that have not solved the problem, including this one
 * @param at when it was decided, on the store's clock
 * @param version the revision of the last change; {@link Revision#NONE} until it is stored
 */
public record ForcedRestart(
        ClusterId application, RegionId region, NodeId node, int restarts, int attempt, Instant at, Revision version) {

    public ForcedRestart withVersion(Revision newVersion) {
        return new ForcedRestart(application, region, node, restarts, attempt, at, newVersion);
    }
}
