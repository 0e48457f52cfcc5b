package dev.holdfast.model.routing;

import static java.util.Objects.requireNonNullElse;

import dev.holdfast.model.journal.Revision;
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
public record RoutingControl(
        RoutingControlId id,
        ControlState state,
        Integer share,
        Instant changedAt,
        Instant toggledAt,
        String changedBy,
        Optional<String> reason,
        Revision version) {

    public static final int FULL_SHARE = 100;

    /** Creates a control with the full share of traffic. */
    public RoutingControl(
            RoutingControlId id,
            ControlState state,
            Instant changedAt,
            String changedBy,
            Optional<String> reason,
            Revision version) {
        this(id, state, FULL_SHARE, changedAt, changedAt, changedBy, reason, version);
    }

    @SuppressWarnings("OptionalAssignedToNull") // Jackson passes null for an absent field.
    public RoutingControl {
        share = requireNonNullElse(share, FULL_SHARE);
        toggledAt = requireNonNullElse(toggledAt, changedAt);
        reason = requireNonNullElse(reason, Optional.empty());
    }

    public RoutingControl withVersion(Revision newVersion) {
        return new RoutingControl(id, state, share, changedAt, toggledAt, changedBy, reason, newVersion);
    }
}
