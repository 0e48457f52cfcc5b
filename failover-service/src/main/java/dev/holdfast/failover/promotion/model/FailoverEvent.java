package dev.holdfast.failover.promotion.model;

import dev.holdfast.model.journal.EventType;
import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;

/** An event that is journaled with a decision before it takes effect: what was decided, why, and on what evidence. */
public record FailoverEvent(EventType type, String message, Map<String, String> evidence) {

    public FailoverEvent {
        evidence = Collections.unmodifiableMap(new TreeMap<>(evidence));
    }
}
