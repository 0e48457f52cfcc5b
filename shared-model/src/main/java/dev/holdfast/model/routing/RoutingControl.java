package dev.holdfast.model.routing;

import dev.holdfast.model.id.Revision;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Instant;
import java.util.Optional;

/**
 * A switch that enables traffic to a region, or to a cluster's nodes in a region. A control that was never set is on.
 *
 * @param share the percentage of normal traffic that a region receives while on, at least 1; always 100 for a cluster
 *     control
 * @param changedAt the time of the last change, on the store's clock
 * @param toggledAt when the control was last switched on or off, ignoring share changes; the Unix epoch if never
 * @param version the revision of the last change; {@link Revision#NONE} until it is stored
 */
@RecordBuilder
public record RoutingControl(
        RoutingControlId id,
        ControlState state,
        int share,
        Instant changedAt,
        Instant toggledAt,
        String changedBy,
        Optional<String> reason,
        Revision version)
        implements RoutingControlBuilder.With {

    public static final int FULL_SHARE = 100;
}
