package dev.holdfast.model.id;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonValue;

/** Identifies a region. The value is a DNS label, so it needs no escaping in URLs, metrics or host names. */
public record RegionId(@JsonValue String value) implements Comparable<RegionId> {

    @JsonCreator
    public RegionId {
        DnsLabel.require("region id", value);
    }

    @Override
    public int compareTo(RegionId other) {
        return value.compareTo(other.value);
    }

    @Override
    public String toString() {
        return value;
    }
}
