package dev.holdfast.api.version;

import com.fasterxml.jackson.annotation.JsonEnumDefaultValue;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Instant;
import java.util.Optional;

/**
 * A process of the installation.
 *
 * @param component {@code region-service}, {@code health-service}, {@code failover-service}, {@code gateway-service},
 *     {@code node-agent} or {@code host-agent}
 * @param id the node or host of an agent, or its address if neither is declared; otherwise the host name and a suffix
 *     that changes with each start. For a service without a running replica, its name
 * @param state whether the control services are in contact with the process
 * @param version the version that the process last reported; absent if it is unknown
 * @param observedAt time of the latest report, poll or request that shows the state; absent if the state is unknown
 */
@RecordBuilder
public record ProcessView(
        String component, String id, ProcessState state, Optional<String> version, Optional<Instant> observedAt)
        implements ProcessViewBuilder.With {

    public static final String GATEWAY = "gateway-service";
    public static final String NODE_AGENT = "node-agent";
    public static final String HOST_AGENT = "host-agent";

    /** What is known about a process. */
    public enum ProcessState {
        /** The process has recently reported or responded. */
        RUNNING,
        /** The last request to an agent failed, or a gateway has stopped polling. It may still be running. */
        UNREACHABLE,
        /** The process is expected, but no control service has recent information about it. */
        @JsonEnumDefaultValue
        UNKNOWN
    }

    /** Returns a process for which there is evidence from the given time. */
    public static ProcessView observed(
            String component, String id, boolean reachable, Optional<Version> version, Instant at) {
        return new ProcessView(
                component,
                id,
                reachable ? ProcessState.RUNNING : ProcessState.UNREACHABLE,
                version.map(Version::value),
                Optional.of(at));
    }

    /** Returns an expected process for which there is no evidence. */
    public static ProcessView unknown(String component, String id) {
        return new ProcessView(component, id, ProcessState.UNKNOWN, Optional.empty(), Optional.empty());
    }
}
