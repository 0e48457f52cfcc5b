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

    /**
     * Reads the currently published state.
     *
     * @throws PublicationException if the system is not configured, cannot be reached or rejects the query, or if it
     *     holds an entry that Holdfast must not overwrite, such as another owner's Service
     */
    PublishedState read() throws PublicationException;

    /**
     * Publishes the endpoints as one update. Returns false if the published state differs from {@code expected}.
     *
     * @throws PublicationException if the system is not configured, cannot be reached or rejects the update. The update
     *     may have been applied, in Kubernetes also in part, so the caller must read again
     */
    boolean replace(PublishedState expected, DesiredEndpoints endpoints) throws PublicationException;

    /**
     * Removes everything that Holdfast has published. Returns false if the state differs from {@code expected}.
     *
     * @throws PublicationException if the system is not configured, cannot be reached or rejects the removal. Some or
     *     all entries may have been removed, so the caller must read again
     */
    boolean withdraw(PublishedState expected) throws PublicationException;
}
