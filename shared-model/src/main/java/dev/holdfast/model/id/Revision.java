package dev.holdfast.model.id;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonValue;

/**
 * The sequence number of a change to the cluster state: totally ordered, in commit order, starting at 1. Only the
 * import of a control-plane snapshot leaves a gap.
 */
public record Revision(@JsonValue long value) implements Comparable<Revision> {

    /** The revision before the first change, and the version of a value that has not been stored. */
    public static final Revision NONE = new Revision(0);

    @JsonCreator
    public Revision {
        if (value < 0) {
            throw new IllegalArgumentException("a revision must not be negative (got " + value + ")");
        }
    }

    public Revision next() {
        return new Revision(value + 1);
    }

    public boolean isAfter(Revision other) {
        return value > other.value;
    }

    @Override
    public int compareTo(Revision other) {
        return Long.compare(value, other.value);
    }

    @Override
    public String toString() {
        return Long.toString(value);
    }
}
