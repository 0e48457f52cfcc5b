package dev.holdfast.gateway.routing.feed;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.api.feed.RoutingState;
import dev.holdfast.api.feed.RoutingUpdate;
import dev.holdfast.model.StoreFixtures;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.Revision;
import dev.holdfast.model.state.ClusterState;
import dev.holdfast.platform.feed.RoutingProjection;
import java.net.URI;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class FeedStateTest {

    private static final URI A = URI.create("http://a");
    private static final URI B = URI.create("http://b");
    private static final RoutingState CURRENT = state(10, "shop");

    private final AtomicLong nanos = new AtomicLong();
    private final FeedState feed = new FeedState(CURRENT, nanos::get);

    private static RoutingState state(long revision, String... clusters) {
        return RoutingProjection.of(new ClusterState(
                new Revision(revision),
                List.of(),
                Stream.of(clusters)
                        .collect(Collectors.toMap(
                                ClusterId::new,
                                id -> ClusterState.ClusterSnapshot.of(
                                        StoreFixtures.cluster(id), List.of(), List.of(), Optional.empty())))));
    }

    private static RoutingUpdate snapshot(RoutingState state) {
        return new RoutingUpdate("stream", true, state, Set.of(), Optional.empty());
    }

    private static RoutingUpdate delta(RoutingState changed) {
        return new RoutingUpdate("stream", false, changed, Set.of(), Optional.empty());
    }

    @Test
    void appliesEachChangeOnceFromWhicheverSourceIsFirst() {
        assertThat(feed.accept(A, snapshot(CURRENT), CURRENT)).isEmpty();
        assertThat(feed.accept(B, snapshot(CURRENT), CURRENT)).isEmpty();

        assertThat(feed.accept(B, delta(state(11, "blog")), CURRENT)).contains(state(11, "shop", "blog"));
        assertThat(feed.accept(A, delta(state(11, "blog")), CURRENT)).isEmpty();
        assertThat(feed.accept(
                        A,
                        new RoutingUpdate("stream", false, state(12), Set.of(new ClusterId("shop")), Optional.empty()),
                        state(11, "shop", "blog")))
                .contains(state(12, "blog"));
    }

    @Test
    void ignoresLaggingSourceAndAsksItForSnapshot() {
        assertThat(feed.accept(B, snapshot(CURRENT), CURRENT)).isEmpty();
        RoutingState newest =
                feed.accept(A, snapshot(state(12, "blog")), CURRENT).orElseThrow();
        feed.forget(A);

        assertThat(feed.accept(B, delta(state(11)), newest)).isEmpty();
        assertThat(feed.position(B).state()).isEqualTo(state(11, "shop"));
        assertThat(feed.accept(B, delta(state(11)), newest)).isEmpty();
        assertThat(feed.position(B)).isEqualTo(FeedState.Position.START);
    }

    @Test
    void ignoresSnapshotThatWasOvertakenInFlight() {
        assertThat(feed.accept(A, snapshot(state(11, "blog")), CURRENT)).isPresent();
        feed.forget(A);

        assertThat(feed.accept(B, snapshot(CURRENT), CURRENT)).isEmpty();
    }

    @Test
    void followsRestoreToLowerOrSameRevisionAfterGracePeriod() {
        assertThat(feed.accept(A, snapshot(state(10, "blog")), CURRENT)).isEmpty();
        passGracePeriod();
        assertThat(feed.accept(A, snapshot(state(10, "blog")), CURRENT)).contains(state(10, "blog"));

        assertThat(feed.accept(A, snapshot(state(5, "wiki")), state(10, "blog")))
                .isEmpty();
        passGracePeriod();
        assertThat(feed.accept(A, snapshot(state(5, "wiki")), state(10, "blog")))
                .contains(state(5, "wiki"));
    }

    @Test
    void ignoresFormerStorePrimaryWhileOtherSourceReconnects() {
        passGracePeriod();
        assertThat(feed.accept(B, snapshot(state(5, "shop")), CURRENT)).isEmpty();
        passGracePeriod();
        assertThat(feed.accept(A, snapshot(CURRENT), CURRENT)).isEmpty();
        feed.forget(A);

        assertThat(feed.accept(B, snapshot(state(5, "shop")), CURRENT)).isEmpty();
    }

    @Test
    void requestsAnotherSnapshotAfterRestoreOfBusyStore() {
        assertThat(feed.accept(A, snapshot(state(5, "blog")), CURRENT)).isEmpty();
        passGracePeriod();

        assertThat(feed.accept(A, delta(state(6)), CURRENT)).isEmpty();
        assertThat(feed.position(A)).isEqualTo(FeedState.Position.START);
        assertThat(feed.accept(A, snapshot(state(7, "blog")), CURRENT)).contains(state(7, "blog"));
    }

    @Test
    void keepsFollowingSourceThatDescribesTheSameRevisionDifferently() {
        RoutingState otherVersion = state(10, "blog");
        assertThat(feed.accept(A, snapshot(CURRENT), CURRENT)).isEmpty();
        assertThat(feed.accept(B, snapshot(otherVersion), CURRENT)).isEmpty();

        assertThat(feed.accept(B, delta(state(10)), CURRENT)).isEmpty();
        assertThat(feed.position(B).state()).isEqualTo(otherVersion);

        feed.forget(A);
        assertThat(feed.accept(B, delta(state(10)), CURRENT)).isEmpty();
        assertThat(feed.position(B)).as("only a snapshot can replace the state").isEqualTo(FeedState.Position.START);
    }

    private void passGracePeriod() {
        nanos.addAndGet(FeedState.ROLLBACK_GRACE.toNanos());
    }

    @Test
    void followsRestoreOnlyAfterOtherSourceStopsContradictingIt() {
        assertThat(feed.accept(A, snapshot(CURRENT), CURRENT)).isEmpty();

        assertThat(feed.accept(B, snapshot(state(10, "blog")), CURRENT)).isEmpty();
        assertThat(feed.accept(B, snapshot(state(5, "blog")), CURRENT)).isEmpty();
        assertThat(feed.accept(A, snapshot(state(5, "blog")), CURRENT)).contains(state(5, "blog"));
    }

    @Test
    void keepsItsRoutesWhileTheStoreIsEmpty() {
        assertThat(feed.accept(A, snapshot(state(0)), CURRENT)).isEmpty();
        passGracePeriod();
        assertThat(feed.accept(B, snapshot(state(1)), CURRENT)).isEmpty();
        assertThat(feed.accept(A, delta(state(20)), CURRENT)).isEmpty();
        assertThat(feed.ignoresEmptyStore()).isTrue();

        assertThat(feed.accept(A, snapshot(state(1000, "shop")), CURRENT)).contains(state(1000, "shop"));
        assertThat(feed.ignoresEmptyStore()).isFalse();
    }

    @Test
    void followsEmptyStoreFromItsFirstDeclaration() {
        assertThat(feed.accept(A, snapshot(state(0)), CURRENT)).isEmpty();

        assertThat(feed.accept(A, delta(state(1, "blog")), CURRENT)).contains(state(1, "blog"));
    }

    @Test
    void followsDeletionOfEverything() {
        assertThat(feed.accept(A, snapshot(CURRENT), CURRENT)).isEmpty();

        var deletion = new RoutingUpdate("stream", false, state(11), Set.of(new ClusterId("shop")), Optional.empty());
        assertThat(feed.accept(A, deletion, CURRENT)).contains(state(11));
    }
}
