package dev.holdfast.failover.publication;

import dev.holdfast.failover.publication.decision.DesiredEndpoints;
import dev.holdfast.failover.publication.decision.PublishedState;
import dev.holdfast.model.network.Endpoint;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.concurrent.Semaphore;

/** An in-memory provider that a test can block. It holds one state, which is replaced atomically. */
public final class FakeEndpointProvider implements EndpointProvider {

    /** Every call blocks until it gets a permit. */
    private final Semaphore permits = new Semaphore(Integer.MAX_VALUE / 2);

    private volatile PublishedState published = emptyState();
    private volatile Optional<Endpoint> primary = Optional.empty();
    private volatile Optional<Error> error = Optional.empty();

    private static PublishedState emptyState() {
        return new PublishedState(Optional.empty(), PublishedState.content(Map.of()), Map.of());
    }

    @Override
    public String name() {
        return "fake provider";
    }

    @Override
    public String kind() {
        return "fake";
    }

    @Override
    public SortedMap<String, SortedSet<String>> toContent(DesiredEndpoints endpoints) {
        return PublishedState.content(Map.of(
                "primary", List.of(endpoints.primary().orElseThrow().toString()),
                "standbys", endpoints.others().stream().map(Endpoint::toString).toList()));
    }

    @Override
    public PublishedState read() {
        permits.acquireUninterruptibly();
        error.ifPresent(thrown -> {
            error = Optional.empty();
            throw thrown;
        });
        return published;
    }

    @Override
    public boolean replace(PublishedState expected, DesiredEndpoints endpoints) {
        permits.acquireUninterruptibly();
        published = new PublishedState(Optional.of(endpoints.version()), toContent(endpoints), Map.of());
        primary = endpoints.primary();
        return true;
    }

    @Override
    public boolean withdraw(PublishedState expected) {
        permits.acquireUninterruptibly();
        if (!expected.equals(published)) {
            return false;
        }
        published = emptyState();
        primary = Optional.empty();
        return true;
    }

    public void hang() {
        permits.drainPermits();
    }

    public void resume() {
        permits.release(Integer.MAX_VALUE / 2);
    }

    /** Makes the next read throw the given error. */
    void failOnceWith(Error thrown) {
        error = Optional.of(thrown);
    }

    boolean hasFailed() {
        return error.isEmpty();
    }

    public boolean hasPrimary(String host) {
        return primary.map(Endpoint::host).filter(host::equals).isPresent();
    }
}
