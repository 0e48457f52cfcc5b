package dev.holdfast.model.health;

/** The opinion of one observer on one node, after the {@code rise} or {@code fall} threshold is applied. */
public enum Opinion {
    UP,
    DOWN
}
