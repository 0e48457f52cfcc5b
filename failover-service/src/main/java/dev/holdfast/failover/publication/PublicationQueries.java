package dev.holdfast.failover.publication;

import dev.holdfast.api.problem.ProblemException;
import dev.holdfast.failover.publication.PublicationView.State;
import dev.holdfast.failover.publication.decision.DesiredEndpoints;
import dev.holdfast.failover.publication.decision.PublicationDecision;
import dev.holdfast.failover.publication.decision.PublishedState;
import dev.holdfast.failover.publication.decision.PublishedVersion;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.routing.DisabledRegions;
import dev.holdfast.model.state.ClusterState.ClusterSnapshot;
import dev.holdfast.platform.store.ClusterStateStore;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import org.springframework.stereotype.Component;

/** Queries the published endpoints of a cluster. Works on any replica. */
@Component
public final class PublicationQueries {

    private final ClusterStateStore store;
    private final EndpointProviders providers;

    public PublicationQueries(ClusterStateStore store, EndpointProviders providers) {
        this.store = store;
        this.providers = providers;
    }

    private record DesiredState(ClusterSnapshot snapshot, Optional<DesiredEndpoints> endpoints) {}

    /**
     * Queries every provider without changing anything.
     *
     * @throws ProblemException with {@code cluster-not-found} if the cluster does not exist
     */
    public PublicationView status(ClusterId cluster) {
        DesiredState desiredState = store.read(view -> {
            ClusterSnapshot snapshot =
                    view.clusterSnapshot(cluster).orElseThrow(() -> ProblemException.notFound(cluster));
            Optional<DesiredEndpoints> endpoints = snapshot.cluster().spec().hasPrimary()
                    ? DesiredEndpoints.of(snapshot, view.revision())
                    : DesiredEndpoints.ofNodes(
                            snapshot,
                            view.revision(),
                            DisabledRegions.of(view.routingControls()).shares(),
                            view.now());
            return new DesiredState(snapshot, endpoints);
        });
        Optional<DesiredEndpoints> endpoints = desiredState.endpoints();
        return new PublicationView(
                endpoints.map(desired -> desired.version().epoch()),
                endpoints.flatMap(DesiredEndpoints::primary),
                endpoints.map(DesiredEndpoints::others).orElse(List.of()),
                providers.of(desiredState.snapshot()).stream()
                        .map(provider -> status(provider, endpoints))
                        .toList());
    }

    private static PublicationView.Provider status(EndpointProvider provider, Optional<DesiredEndpoints> endpoints) {
        Optional<SortedMap<String, SortedSet<String>>> desired = endpoints.map(provider::toContent);
        try {
            PublishedState published = provider.read();
            State state = toViewState(
                    PublicationDecision.forDesired(endpoints, desired.orElseGet(published::content), published));
            return new PublicationView.Provider(
                    provider.name(),
                    state,
                    published.version().map(PublishedVersion::epoch),
                    published.content(),
                    desired,
                    Optional.empty());
        } catch (PublicationException e) {
            return new PublicationView.Provider(
                    provider.name(),
                    State.UNREACHABLE,
                    Optional.empty(),
                    new TreeMap<>(),
                    desired,
                    Optional.ofNullable(e.getMessage()));
        }
    }

    private static State toViewState(PublicationDecision decision) {
        return switch (decision) {
            case PublicationDecision.InEffect _ -> State.IN_EFFECT;
            case PublicationDecision.Retain _ -> State.RETAINED;
            case PublicationDecision.Replace _, PublicationDecision.Withdraw _ -> State.BEHIND;
            case PublicationDecision.Outdated _ -> State.NEWER_THAN_STORE;
        };
    }
}
