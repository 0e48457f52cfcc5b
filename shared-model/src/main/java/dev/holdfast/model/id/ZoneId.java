package dev.holdfast.model.id;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonValue;

/** Identifies a zone. The value is a DNS label, so it needs no escaping in URLs, metrics or host names. */
public record ZoneId(@JsonValue String value) implements Comparable<ZoneId> {

    @JsonCreator
    public ZoneId {
        DnsLabel.require("zone id", value);
    }

    @Override
    public int compareTo(ZoneId other) {
        return value.compareTo(other.value);
    }

    @Override
    public String toString() {
        return value;
    }
}
