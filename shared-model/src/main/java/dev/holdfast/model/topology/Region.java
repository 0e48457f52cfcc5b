package dev.holdfast.model.topology;

import dev.holdfast.model.id.RegionId;
import dev.holdfast.model.id.Revision;
import dev.holdfast.model.id.ZoneId;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.List;
import java.util.Map;

/**
 * A site that can fail as a whole, such as a data center or a cloud region.
 *
 * @param zones the failure domains within the region; at least one
 * @param version the revision of the last change; {@link Revision#NONE} until it is stored
 */
@RecordBuilder
public record Region(RegionId id, String displayName, List<ZoneId> zones, Map<String, String> labels, Revision version)
        implements RegionBuilder.With {

    public Region {
        zones = List.copyOf(zones);
        labels = Map.copyOf(labels);
    }
}
