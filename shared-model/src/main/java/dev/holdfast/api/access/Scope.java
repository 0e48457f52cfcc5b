package dev.holdfast.api.access;

import java.util.Locale;

/** The permissions of a token. Each scope includes the preceding ones. */
public enum Scope {
    /** Reading all resources. */
    READ,
    /** Commands that do not change the declared topology: drain, maintenance, restart, probe. */
    OPERATE,
    /** Declaring and deleting regions, clusters and nodes; overriding safety rules. */
    ADMIN,
    /** Acting on behalf of users, as Holdfast's own services do. */
    SERVICE;

    /** Returns the name of the scope as a Spring Security authority. */
    public String authority() {
        return "SCOPE_" + name().toLowerCase(Locale.ROOT);
    }

    public boolean includes(Scope other) {
        return compareTo(other) >= 0;
    }
}
