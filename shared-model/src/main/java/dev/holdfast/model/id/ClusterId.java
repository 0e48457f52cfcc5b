package dev.holdfast.model.id;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonValue;

/** Identifies a cluster. The value is a DNS label, so it needs no escaping in URLs, metrics or host names. */
public record ClusterId(@JsonValue String value) implements Comparable<ClusterId> {

    /** The cluster of the highly available store's own nodes. It cannot be declared. */
    public static final ClusterId STORE = new ClusterId("holdfast-store");

    @JsonCreator
    public ClusterId {
        DnsLabel.require("cluster id", value);
    }

    @Override
    public int compareTo(ClusterId other) {
        return value.compareTo(other.value);
    }

    @Override
    public String toString() {
        return value;
    }
}
