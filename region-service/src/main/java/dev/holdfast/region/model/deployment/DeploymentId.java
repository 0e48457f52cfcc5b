package dev.holdfast.region.model.deployment;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonValue;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.DnsLabel;

/** Identifies a deployment by its application and number, such as {@code shop-12}. */
public record DeploymentId(@JsonValue String value) implements Comparable<DeploymentId> {

    @JsonCreator
    public DeploymentId {
        DnsLabel.require("deployment id", value);
    }

    public static DeploymentId of(ClusterId application, long number) {
        return new DeploymentId(application + "-" + number);
    }

    @Override
    public int compareTo(DeploymentId other) {
        return value.compareTo(other.value);
    }

    @Override
    public String toString() {
        return value;
    }
}
