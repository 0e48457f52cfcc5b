package dev.holdfast.failover.publication.decision;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.model.id.Revision;
import dev.holdfast.model.network.Endpoint;
import dev.holdfast.testing.Generator;
import dev.holdfast.testing.SeededTest;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import org.junit.jupiter.api.Test;

class PublicationDecisionTest {

    private static final SortedMap<String, SortedSet<String>> OLD = content("10.0.0.1");

    private static final SortedMap<String, SortedSet<String>> NEW = content("10.0.0.2");

    @Test
    void retainsStateWhilePrimaryIsUnknown() {
        assertThat(PublicationDecision.forDesired(Optional.empty(), NEW, published(1, 1, OLD)))
                .isEqualTo(new PublicationDecision.Retain());
    }

    @Test
    void replacesMissingOrModifiedState() {
        PublishedState empty = new PublishedState(Optional.empty(), content(), Map.of());

        assertThat(PublicationDecision.forDesired(desired(3, 30), NEW, empty))
                .isEqualTo(new PublicationDecision.Replace());
        assertThat(PublicationDecision.forDesired(desired(3, 30), NEW, published(3, 30, content())))
                .isEqualTo(new PublicationDecision.Replace());
        assertThat(PublicationDecision.forDesired(desired(3, 31), NEW, published(3, 30, OLD)))
                .isEqualTo(new PublicationDecision.Replace());
    }

    @Test
    void rewritesIdenticalContentOnlyInLaterEpoch() {
        assertThat(PublicationDecision.forDesired(desired(3, 31), NEW, published(3, 30, NEW)))
                .isEqualTo(new PublicationDecision.InEffect());
        assertThat(PublicationDecision.forDesired(desired(3, 29), NEW, published(3, 30, NEW)))
                .isEqualTo(new PublicationDecision.InEffect());
        assertThat(PublicationDecision.forDesired(desired(4, 31), NEW, published(3, 30, NEW)))
                .isEqualTo(new PublicationDecision.Replace());
    }

    @Test
    void withdrawsOnlyStatePublishedByHoldfast() {
        assertThat(PublicationDecision.forWithdrawal(new Revision(30), published(3, 30, OLD)))
                .isEqualTo(new PublicationDecision.Withdraw());
        assertThat(PublicationDecision.forWithdrawal(
                        new Revision(30), new PublishedState(Optional.empty(), OLD, Map.of())))
                .isEqualTo(new PublicationDecision.InEffect());
    }

    @Test
    void olderStateDoesNotWithdrawNewerState() {
        assertThat(PublicationDecision.forWithdrawal(new Revision(29), published(3, 30, OLD)))
                .isEqualTo(new PublicationDecision.Outdated(new PublishedVersion(3, 30)));
    }

    @SeededTest
    void olderStateNeverReplacesNewerState(Generator random) {
        int desiredEpoch = random.between(0, 5);
        int desiredRevision = random.between(0, 5);
        int publishedEpoch = random.between(0, 5);
        int publishedRevision = random.between(0, 5);
        PublicationDecision decision = PublicationDecision.forDesired(
                desired(desiredEpoch, desiredRevision), NEW, published(publishedEpoch, publishedRevision, OLD));

        boolean older = desiredEpoch < publishedEpoch
                || (desiredEpoch == publishedEpoch && desiredRevision < publishedRevision);
        assertThat(decision)
                .isEqualTo(
                        older
                                ? new PublicationDecision.Outdated(
                                        new PublishedVersion(publishedEpoch, publishedRevision))
                                : new PublicationDecision.Replace());
    }

    private static Optional<DesiredEndpoints> desired(long epoch, long revision) {
        return Optional.of(
                new DesiredEndpoints(new PublishedVersion(epoch, revision), new Endpoint("10.0.0.2", 5432), List.of()));
    }

    private static PublishedState published(long epoch, long revision, SortedMap<String, SortedSet<String>> content) {
        return new PublishedState(Optional.of(new PublishedVersion(epoch, revision)), content, Map.of());
    }

    private static SortedMap<String, SortedSet<String>> content(String... addresses) {
        return PublishedState.content(Map.of("rw", List.of(addresses)));
    }
}
