package dev.holdfast.model.postgres;

import dev.holdfast.model.id.NodeId;

/** Names the replication slots that agents create: one for each standby, on its upstream. */
public final class SlotName {

    /** Distinguishes the agents' slots from user-created slots. */
    public static final String PREFIX = "holdfast_";

    /** Matches the names of slots that agents create. */
    public static final String PATTERN = PREFIX + "[a-z0-9_]{1,54}";

    private static final int MAX_LENGTH = 63;

    private static final int DIGEST_BYTES = 4;

    private SlotName() {}

    /**
     * Returns the slot name of a node. Slot names cannot contain hyphens and node IDs cannot contain underscores, so
     * names are unique.
     */
    public static String of(NodeId node) {
        String name = PREFIX + node.value().replace('-', '_');
        if (name.length() <= MAX_LENGTH) {
            return name;
        }
        String digest = Digest.of(node.value(), DIGEST_BYTES);
        return name.substring(0, MAX_LENGTH - digest.length() - 1) + "_" + digest;
    }
}
