package dev.holdfast.model.health;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonValue;
import dev.holdfast.model.id.DnsLabel;

/** Identifies an observer. The value is a DNS label, so it needs no escaping in URLs, metrics or host names. */
public record ObserverId(@JsonValue String value) implements Comparable<ObserverId> {

    @JsonCreator
    public ObserverId {
        DnsLabel.require("observer id", value);
    }

    @Override
    public int compareTo(ObserverId other) {
        return value.compareTo(other.value);
    }

    @Override
    public String toString() {
        return value;
    }
}
