package dev.holdfast.failover.publication;

import dev.holdfast.failover.publication.decision.DesiredEndpoints;
import dev.holdfast.failover.publication.decision.PublishedState;
import java.util.SortedMap;
import java.util.SortedSet;

/** An external system to which one cluster is published. Every call has a timeout. Not thread-safe. */
public interface EndpointProvider {

    /** Returns a human-readable name that uniquely identifies the provider. */
    String name();

    /** Returns the provider type as a single word. */
    String kind();

    /** Returns the provider's representation of the endpoints. */
    SortedMap<String, SortedSet<String>> toContent(DesiredEndpoints endpoints);

    /** Reads the currently published state. */
    PublishedState read() throws PublicationException;

    /** Publishes the endpoints as one update. Returns false if the published state differs from {@code expected}. */
    boolean replace(PublishedState expected, DesiredEndpoints endpoints) throws PublicationException;

    /** Removes everything that Holdfast has published. Returns false if the state differs from {@code expected}. */
    boolean withdraw(PublishedState expected) throws PublicationException;
}
