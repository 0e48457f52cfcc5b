package dev.holdfast.model.journal;

/**
 * The type of a journal event. {@link EventType} has the built-in types; a feature declares its own as an enum that
 * implements this interface. The store, the API and webhooks pass on the names of types that they do not know.
 */
public interface JournalEventType {

    /** Regular expression of a valid name. */
    String PATTERN = "[A-Z][A-Z0-9_]{0,99}";

    /** Returns the stored name, which is unique among all services and never changes. */
    String name();
}
