package dev.holdfast.failover.drplan.model;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonValue;
import dev.holdfast.model.id.DnsLabel;

/** Identifies a DR plan. */
public record DrPlanId(@JsonValue String value) {

    @JsonCreator
    public DrPlanId {
        DnsLabel.require("DR plan id", value);
    }

    @Override
    public String toString() {
        return value;
    }
}
