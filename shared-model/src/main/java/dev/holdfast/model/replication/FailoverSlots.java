package dev.holdfast.model.replication;

import java.util.Set;

/**
 * The logical replication slots with {@code failover = true} that a cluster must keep. They are stored because a failed
 * primary can no longer report them.
 *
 * @param timeline on which the primary last reported them; a slot that disappears on the same timeline was dropped by
 *     a user
 * @param names the usable slots in that report
 * @param lost the slots that a promoted node lacked, until they are created again or an operator acknowledges the loss
 */
public record FailoverSlots(int timeline, Set<String> names, Set<String> lost) {

    public static final FailoverSlots NONE = new FailoverSlots(0, Set.of(), Set.of());

    public FailoverSlots {
        names = Set.copyOf(names);
        lost = Set.copyOf(lost);
    }

    /** Returns a copy in which no slot is lost. */
    public FailoverSlots acknowledged() {
        return names.isEmpty() ? NONE : new FailoverSlots(timeline, names, Set.of());
    }
}
