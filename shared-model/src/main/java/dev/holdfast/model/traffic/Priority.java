package dev.holdfast.model.traffic;

/** The priority of a request. When a cluster reaches its limit, the lowest priority is rejected first. */
public enum Priority {
    LOW(0),
    NORMAL(1),
    HIGH(2);

    private final int level;

    Priority(int level) {
        this.level = level;
    }

    /** Returns the number of levels by which this priority is below {@code higher}. */
    public int stepsBelow(Priority higher) {
        return higher.level - level;
    }
}
