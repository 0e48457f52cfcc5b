package dev.holdfast.api;

/**
 * One aspect of the state of a resource, in the style of the Kubernetes API conventions.
 *
 * @param type the aspect, such as {@code READY}; unique among the conditions of a resource
 * @param status whether the aspect holds; {@code UNKNOWN} if the evidence is missing or stale
 * @param reason the cause of the status as a constant for programs, such as {@code NODES_UNHEALTHY}
 * @param message the cause of the status for people
 */
public record Condition(String type, Status status, String reason, String message) {

    /** The type of the condition that tells whether a resource can do its work. */
    public static final String READY = "READY";

    /**
     * The reason of a condition whose type ends in {@code _APPLIED}, if that part of the spec cannot take effect. It ends
     * {@code holdfast apply --wait}, which otherwise waits until all such conditions are true.
     */
    public static final String REJECTED = "REJECTED";

    /** Whether a condition holds. */
    public enum Status {
        TRUE,
        FALSE,
        UNKNOWN
    }
}
