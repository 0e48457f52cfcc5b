package dev.holdfast.region.model.deployment;

import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.RegionId;
import dev.holdfast.model.id.Revision;
import java.time.Instant;

/**
 * The current instance count of an autoscaled application in one region.
 *
 * @param since when the count last changed
 * @param reason a human-readable reason for that change
 * @param version the revision of the last change; {@link Revision#NONE} until it is stored
 */
public record Scale(ClusterId application, RegionId region, int nodes, Instant since, String reason, Revision version) {

    public Scale withVersion(Revision newVersion) {
        return new Scale(application, region, nodes, since, reason, newVersion);
    }
}
