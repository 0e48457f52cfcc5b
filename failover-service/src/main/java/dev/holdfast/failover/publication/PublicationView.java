package dev.holdfast.failover.publication;

import dev.holdfast.model.network.Endpoint;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;

/**
 * The published and desired endpoints of a cluster.
 *
 * @param epoch the cluster's epoch; absent while there is no confirmed primary, in which case the published endpoints
 *     are retained
 * @param primary the desired endpoint for clients of the primary
 * @param standbys the desired endpoints for read-only clients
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
     * @param epoch the epoch of the published state; absent if Holdfast has published nothing
     * @param published the published addresses by name
     * @param desired the desired addresses by name; absent while there is no confirmed primary
     * @param error why the provider could not be read
     */
    public record Provider(
            String name,
            State state,
            Optional<Long> epoch,
            SortedMap<String, SortedSet<String>> published,
            Optional<SortedMap<String, SortedSet<String>>> desired,
            Optional<String> error) {}
}
