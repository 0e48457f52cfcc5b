package dev.holdfast.gateway.tcp.route;

import dev.holdfast.model.policy.Listeners;
import java.util.Optional;

/** The type of node that a listener routes to. */
public enum ListenerKind {
    /** Routes to the primary of the latest epoch. */
    READ_WRITE("read-write"),
    /** Routes to healthy standbys within the lag limit. */
    READ_ONLY("read-only");

    private final String tag;

    ListenerKind(String tag) {
        this.tag = tag;
    }

    /** Returns the name that is used in metrics, logs and API documents. */
    public String tag() {
        return tag;
    }

    /** Returns the declared port, or empty if there is none. */
    public Optional<Integer> portIn(Listeners declared) {
        return switch (this) {
            case READ_WRITE -> declared.readWrite();
            case READ_ONLY -> declared.readOnly();
        };
    }
}
