package dev.holdfast.region.safety;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonValue;
import dev.holdfast.model.id.DnsLabel;

/** Identifies a safety rule. The value is a DNS label, so it needs no escaping in URLs. */
public record SafetyRuleId(@JsonValue String value) implements Comparable<SafetyRuleId> {

    @JsonCreator
    public SafetyRuleId {
        DnsLabel.require("safety rule id", value);
    }

    @Override
    public int compareTo(SafetyRuleId other) {
        return value.compareTo(other.value);
    }

    @Override
    public String toString() {
        return value;
    }
}
