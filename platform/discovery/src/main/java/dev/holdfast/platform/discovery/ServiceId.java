package dev.holdfast.platform.discovery;

import java.util.Locale;

/** A discoverable Holdfast service. */
public enum ServiceId {
    REGION,
    HEALTH,
    FAILOVER,
    /** The control ports of the gateways. */
    GATEWAYS;

    /** Returns the key under {@code holdfast.services}, which is also the Spring Cloud service ID. */
    public String key() {
        return name().toLowerCase(Locale.ROOT);
    }
}
