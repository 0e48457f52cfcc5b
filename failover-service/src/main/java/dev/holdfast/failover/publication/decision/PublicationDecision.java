package dev.holdfast.failover.publication.decision;

import dev.holdfast.model.id.Revision;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;

/** The decision on how to reconcile the published state with the desired state. */
public sealed interface PublicationDecision {

    /** The published state matches the desired state. */
    record InEffect() implements PublicationDecision {}

    /** There is no confirmed primary, so the published state is retained. */
    record Retain() implements PublicationDecision {}

    /** The published state must be replaced. */
    record Replace() implements PublicationDecision {}

    /** The published state must be removed. */
    record Withdraw() implements PublicationDecision {}

    /** The published state is newer than the local state and is left unchanged. */
    record Outdated(PublishedVersion newer) implements PublicationDecision {}

    /**
     * Decides for a provider to which the endpoints should be published.
     *
     * @param desired the desired endpoints; empty while they are unknown
     * @param content the provider's representation of the endpoints
     */
    static PublicationDecision forDesired(
            Optional<DesiredEndpoints> desired,
            SortedMap<String, SortedSet<String>> content,
            PublishedState published) {
        if (desired.isEmpty()) {
            return new Retain();
        }
        PublishedVersion desiredVersion = desired.get().version();
        Optional<PublishedVersion> newer = published.version().filter(version -> version.isNewerThan(desiredVersion));
        boolean sameEpoch = published
                .version()
                .filter(version -> version.epoch() == desiredVersion.epoch())
                .isPresent();
        if (sameEpoch && content.equals(published.content())) {
            return new InEffect();
        }
        return newer.<PublicationDecision>map(Outdated::new).orElseGet(Replace::new);
    }

    /** Decides for a provider to which nothing should be published as of the given revision. */
    static PublicationDecision forWithdrawal(Revision revision, PublishedState published) {
        Optional<PublishedVersion> newer = published.version().filter(version -> version.revision() > revision.value());
        if (newer.isPresent()) {
            return new Outdated(newer.get());
        }
        return published.version().isPresent() ? new Withdraw() : new InEffect();
    }
}
