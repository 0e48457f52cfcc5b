package dev.holdfast.model.replication;

import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.DnsLabel;
import java.util.Optional;

/** Formats and parses failover ids, such as {@code orders-failover-7}. The infix keeps them from looking like node ids. */
public final class FailoverIds {

    private static final String INFIX = "-failover-";

    private FailoverIds() {}

    /**
     * Formats a failover ID.
     *
     * @param epoch the epoch in which the failover, switchover or spare activation started
     */
    public static String of(ClusterId cluster, long epoch) {
        return cluster + INFIX + epoch;
    }

    /** Returns the cluster of a failover; empty if {@code id} is malformed. */
    public static Optional<ClusterId> parseClusterId(String id) {
        return Optional.of(id.substring(0, Math.max(0, id.lastIndexOf(INFIX))))
                .filter(name -> name.matches(DnsLabel.PATTERN))
                .map(ClusterId::new);
    }
}
