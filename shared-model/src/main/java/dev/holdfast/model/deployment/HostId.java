package dev.holdfast.model.deployment;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonValue;
import dev.holdfast.model.id.DnsLabel;

/** Identifies a host. The value is a DNS label. */
public record HostId(@JsonValue String value) implements Comparable<HostId> {

    @JsonCreator
    public HostId {
        DnsLabel.require("host id", value);
    }

    @Override
    public int compareTo(HostId other) {
        return value.compareTo(other.value);
    }

    @Override
    public String toString() {
        return value;
    }
}
