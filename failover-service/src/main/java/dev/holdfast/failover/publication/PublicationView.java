package dev.holdfast.failover.publication;

import dev.holdfast.model.network.Endpoint;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;

/**
 * The published and desired endpoints of a cluster.
 *
 * @param epoch current epoch. Absent while the primary is uncertain, in which case the published endpoints are
 *     retained.
 * @param primary address to publish for the primary
 * @param standbys addresses to publish for read-only clients
 * @param providers state of each DNS or Kubernetes provider
 */
public record PublicationView(
        Optional<Long> epoch, Optional<Endpoint> primary, List<Endpoint> standbys, List<Provider> providers) {

    /** How the published state of one provider compares with the desired state. */
    public enum State {
        /** The published state matches the desired state. */
        IN_EFFECT,
        /** There is no confirmed primary, so the published state is retained. */
        RETAINED,
        /** The published state does not match the desired state yet. */
        BEHIND,
        /** The published state is newer than the store's and is left unchanged. */
        NEWER_THAN_STORE,
        /** The provider does not respond. */
        UNREACHABLE
    }

    /**
     * The status of one provider.
     *
     * @param name name of the provider
     * @param state {@code IN_EFFECT} is up to date, {@code BEHIND} awaits an update, and {@code RETAINED} is unchanged
     *     while the primary is uncertain
     * @param epoch published epoch. Absent if nothing is published.
     * @param published published addresses, by name
     * @param desired desired addresses, by name. Absent while the primary is uncertain.
     * @param error error from contacting the provider
     */
    public record Provider(
            String name,
            State state,
            Optional<Long> epoch,
            SortedMap<String, SortedSet<String>> published,
            Optional<SortedMap<String, SortedSet<String>>> desired,
            Optional<String> error) {}
}
