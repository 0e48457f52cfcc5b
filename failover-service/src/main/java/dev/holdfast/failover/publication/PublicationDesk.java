package dev.holdfast.failover.publication;

import dev.holdfast.api.problem.ProblemCode;
import dev.holdfast.api.problem.ProblemException;
import dev.holdfast.failover.publication.PublicationView.State;
import dev.holdfast.failover.publication.plan.Endpoints;
import dev.holdfast.failover.publication.plan.PublicationStep;
import dev.holdfast.failover.publication.plan.Stamp;
import dev.holdfast.failover.publication.plan.Standing;
import dev.holdfast.model.routing.RegionsOff;
import dev.holdfast.model.state.ClusterState;
import dev.holdfast.platform.store.ClusterStateStore;
import dev.holdfast.model.topology.ClusterId;
import dev.holdfast.model.topology.Redundancy;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;

/** Looks at what is published of a cluster. Any replica can. */
public final class PublicationDesk {

    private final ClusterStateStore store;
    private final PublicationPlaces places;

    public PublicationDesk(ClusterStateStore store, PublicationPlaces places) {
        this.store = store;
        this.places = places;
    }

    private record Known(ClusterState.Members members, Optional<Endpoints> endpoints) {}

    /** Asks every place now and changes nothing; a problem when there is no such cluster. */
    public PublicationView look(ClusterId cluster) {
        Known known = store.read(view -> {
            ClusterState.Members members = view.clusterSnapshot(cluster)
                    .orElseThrow(() -> new ProblemException(
                            ProblemCode.CLUSTER_NOT_FOUND, "There is no cluster " + cluster + "."));
            Optional<Endpoints> endpoints = members.cluster().settings().redundancy() == Redundancy.ACTIVE_PASSIVE
                    ? Endpoints.of(members, view.revision())
                    : Endpoints.ofNodes(
                            members,
                            view.revision(),
                            RegionsOff.of(view.routingControls()).shares(),
                            view.now());
            return new Known(members, endpoints);
        });
        Optional<Endpoints> endpoints = known.endpoints();
        return new PublicationView(
                endpoints.map(wanted -> wanted.stamp().epoch()),
                endpoints.flatMap(Endpoints::primary),
                endpoints.map(Endpoints::others).orElse(List.of()),
                places.of(known.members()).stream()
                        .map(place -> look(place, endpoints))
                        .toList());
    }

    private static PublicationView.Place look(PublicationPlace place, Optional<Endpoints> endpoints) {
        Optional<SortedMap<String, SortedSet<String>>> wanted = endpoints.map(place::content);
        try {
            Standing standing = place.look();
            State state = state(PublicationStep.towards(endpoints, wanted.orElseGet(standing::content), standing));
            return new PublicationView.Place(
                    place.name(),
                    state,
                    standing.stamp().map(Stamp::epoch),
                    standing.content(),
                    wanted,
                    Optional.empty());
        } catch (PublicationException e) {
            return new PublicationView.Place(
                    place.name(),
                    State.UNREACHABLE,
                    Optional.empty(),
                    new TreeMap<>(),
                    wanted,
                    Optional.ofNullable(e.getMessage()));
        }
    }

    private static State state(PublicationStep step) {
        return switch (step) {
            case PublicationStep.InForce ignored -> State.IN_FORCE;
            case PublicationStep.Keep ignored -> State.KEPT;
            case PublicationStep.Replace ignored -> State.BEHIND;
            case PublicationStep.Withdraw ignored -> State.BEHIND;
            case PublicationStep.Outdated ignored -> State.NEWER_THAN_STORE;
        };
    }
}
