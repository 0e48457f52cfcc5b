package dev.holdfast.model.routing;

/** The state of a routing control or master switch. */
public enum ControlState {
    ON,
    OFF
}
