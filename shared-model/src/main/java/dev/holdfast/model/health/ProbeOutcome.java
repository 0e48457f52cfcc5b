package dev.holdfast.model.health;

import com.fasterxml.jackson.annotation.JsonEnumDefaultValue;

/** The outcome of one health check. */
public enum ProbeOutcome {
    SUCCESS(false),
    /** The response was correct but too slow, or the certificate expires soon. */
    DEGRADED(false),
    /** The connection was refused, which proves that the network path to the node works. */
    REFUSED(false),
    /** The response did not match the check, or the node accepted the connection and then closed it. */
    @JsonEnumDefaultValue
    UNEXPECTED_RESPONSE(false),
    /** No observer has received a heartbeat from the node in time. */
    OVERDUE(false),
    /** No response arrived in time. The node or the network path has failed. */
    TIMEOUT(true),
    /** No connection could be established (no route, or DNS failure). The node or the network path has failed. */
    UNREACHABLE(true);

    private final boolean possibleNetworkFault;

    ProbeOutcome(boolean possibleNetworkFault) {
        this.possibleNetworkFault = possibleNetworkFault;
    }

    /** Returns whether the check passed, including with a degraded result. */
    public boolean isSuccess() {
        return this == SUCCESS || this == DEGRADED;
    }

    /** Returns whether the failure could be caused by the observer's network rather than by the node. */
    public boolean isPossibleNetworkFault() {
        return possibleNetworkFault;
    }
}
