package dev.holdfast.endtoend;

import java.util.List;

/** The control plane processes other than the store and the gateway. */
final class ControlServices {

    static final List<String> NAMES =
            List.of("region-service", "health-service-1", "health-service-2", "health-service-3", "failover-service");

    private ControlServices() {}
}
