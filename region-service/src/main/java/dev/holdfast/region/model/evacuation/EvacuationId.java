package dev.holdfast.region.model.evacuation;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonValue;
import dev.holdfast.model.id.DnsLabel;
import dev.holdfast.model.id.RegionId;

/** Identifies an evacuation by its region and number, such as {@code eu-3}. */
public record EvacuationId(@JsonValue String value) implements Comparable<EvacuationId> {

    @JsonCreator
    public EvacuationId {
        DnsLabel.require("evacuation id", value);
    }

    public static EvacuationId of(RegionId region, long number) {
        return new EvacuationId(region + "-" + number);
    }

    @Override
    public int compareTo(EvacuationId other) {
        return value.compareTo(other.value);
    }

    @Override
    public String toString() {
        return value;
    }
}
