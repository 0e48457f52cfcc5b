package dev.holdfast.model.routing;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonValue;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.DnsLabel;
import dev.holdfast.model.id.RegionId;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Identifies the routing control of a region, such as {@code eu}, or of a cluster in a region, such as {@code eu/shop}.
 */
public record RoutingControlId(@JsonValue String value) implements Comparable<RoutingControlId> {

    /** Regular expression of a valid id, for schemas. */
    public static final String PATTERN = DnsLabel.PATTERN + "(/" + DnsLabel.PATTERN + ")?";

    private static final Pattern COMPILED = Pattern.compile(PATTERN);

    private static final char SEPARATOR = '/';

    @JsonCreator
    public RoutingControlId {
        if (value == null || !COMPILED.matcher(value).matches()) {
            throw new IllegalArgumentException("a routing control id must be a region, such as \"eu\","
                    + " or a region and cluster, such as \"eu/shop\"");
        }
    }

    public static RoutingControlId of(RegionId region) {
        return new RoutingControlId(region.value());
    }

    public static RoutingControlId of(RegionId region, ClusterId cluster) {
        return new RoutingControlId(region.value() + SEPARATOR + cluster);
    }

    public RegionId region() {
        int end = value.indexOf(SEPARATOR);
        return new RegionId(end < 0 ? value : value.substring(0, end));
    }

    /** Returns the cluster; empty for the control of a whole region. */
    public Optional<ClusterId> cluster() {
        int end = value.indexOf(SEPARATOR);
        return end < 0 ? Optional.empty() : Optional.of(new ClusterId(value.substring(end + 1)));
    }

    @Override
    public int compareTo(RoutingControlId other) {
        return value.compareTo(other.value);
    }

    @Override
    public String toString() {
        return value;
    }
}
