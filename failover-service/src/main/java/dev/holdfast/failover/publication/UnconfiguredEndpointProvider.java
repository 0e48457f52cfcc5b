package dev.holdfast.failover.publication;

import dev.holdfast.failover.publication.decision.DesiredEndpoints;
import dev.holdfast.failover.publication.decision.PublishedState;
import java.util.Collections;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;

/**
 * A provider that a cluster declares but this service is not configured for. Every read or update fails with an error
 * that names the missing setting.
 */
public record UnconfiguredEndpointProvider(String name, String kind, String setting) implements EndpointProvider {

    @Override
    public SortedMap<String, SortedSet<String>> toContent(DesiredEndpoints endpoints) {
        return Collections.unmodifiableSortedMap(new TreeMap<>());
    }

    @Override
    public PublishedState read() throws PublicationException {
        throw new PublicationException(setting + " is not set in failover-service");
    }

    @Override
    public boolean replace(PublishedState expected, DesiredEndpoints endpoints) throws PublicationException {
        read();
        return false;
    }

    @Override
    public boolean withdraw(PublishedState expected) throws PublicationException {
        read();
        return false;
    }
}
