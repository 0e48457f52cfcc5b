package dev.holdfast.platform.store;

import static dev.holdfast.model.StoreFixtures.SOME_TIME;
import static dev.holdfast.model.StoreFixtures.entry;
import static dev.holdfast.model.StoreFixtures.opinion;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdfast.model.health.Observer;
import dev.holdfast.model.health.ObserverId;
import dev.holdfast.model.health.Opinion;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.id.Revision;
import dev.holdfast.model.journal.EventType;
import dev.holdfast.model.journal.JournalEvent;
import dev.holdfast.model.journal.JournalFilter;
import dev.holdfast.platform.store.operation.Operation;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The store contract for coordination: observers, operations, leases, idempotency records and cursors. */
abstract class CoordinationContract extends StoreContractBase {

    @Test
    void deletingNodeOrObserverDeletesItsOpinions() {
        putTopology();
        for (String observerId : List.of("observer-1", "observer-2")) {
            observers.heartbeat(new ObserverId(observerId), "here", 3);
            change(change -> {
                change.put(opinion(observerId, "node-1", Opinion.UP));
                change.put(opinion(observerId, "node-2", Opinion.DOWN));
            });
        }
        assertThat(list(view -> view.opinions())).hasSize(4);
        assertThat(list(view -> view.opinionsOnSuspectNodes()))
                .containsExactly(
                        opinion("observer-1", "node-2", Opinion.DOWN), opinion("observer-2", "node-2", Opinion.DOWN));

        change(change -> {
            change.record(entry(EventType.NODE_DELETED));
            change.delete(NODE_1);
        });
        assertThat(list(view -> view.opinions()))
                .containsExactly(
                        opinion("observer-1", "node-2", Opinion.DOWN), opinion("observer-2", "node-2", Opinion.DOWN));

        change(change -> {
            change.withdrawOpinions(new ObserverId("observer-2"), List.of(new NodeId("node-2"), NODE_1));
        });
        assertThat(list(view -> view.opinions())).containsExactly(opinion("observer-1", "node-2", Opinion.DOWN));
        change(change -> change.put(opinion("observer-2", "node-2", Opinion.DOWN)));

        change(change -> change.deleteObserver(new ObserverId("observer-1")));
        assertThat(list(view -> view.opinionsOn(new NodeId("node-2"))))
                .containsExactly(opinion("observer-2", "node-2", Opinion.DOWN));
        assertThat(list(view -> view.observers()))
                .extracting(observer -> observer.id().value())
                .containsExactly("observer-2");
    }

    @Test
    void opinionNeedsNoEventAndReplacesPreviousOpinion() {
        putTopology();
        observers.heartbeat(new ObserverId("observer-1"), "here", 3);
        Revision start = revision();

        change(change -> change.put(opinion("observer-1", "node-1", Opinion.UP)));
        change(change -> change.put(opinion("observer-1", "node-1", Opinion.DOWN)));

        assertThat(list(view -> view.opinionsOn(NODE_1)))
                .containsExactly(opinion("observer-1", "node-1", Opinion.DOWN));
        assertThat(revision()).isEqualTo(start);
    }

    @Test
    void observerLivenessUsesStoreClock() {
        ObserverId observerId = new ObserverId("observer-1");
        List<Observer> first = observers.heartbeat(observerId, "north/a", 3);
        assertThat(first).singleElement().satisfies(observer -> {
            assertThat(observer.live()).isTrue();
            assertThat(observer.canVote()).isTrue();
            assertThat(observer.location()).isEqualTo("north/a");
            assertThat(observer.declaredObservers()).isEqualTo(3);
        });

        change(change -> change.markIsolated(observerId, true));
        change(change -> change.markIsolated(observerId, true));
        assertThat(observers.heartbeat(observerId, "north/b", 5))
                .singleElement()
                .satisfies(observer -> {
                    assertThat(observer.isolated()).isTrue();
                    assertThat(observer.canVote()).isFalse();
                    assertThat(observer.location()).isEqualTo("north/b");
                });
        change(change -> change.markIsolated(observerId, false));

        advanceClock(Duration.ofSeconds(6));
        List<Observer> second = observers.heartbeat(new ObserverId("observer-2"), "north/a", 3);
        assertThat(second).extracting(Observer::live).containsExactly(false, true);
        assertThat(list(view -> view.observers())).extracting(Observer::live).containsExactly(false, true);
        assertThat(observers.heartbeat(observerId, "north/b", 5))
                .extracting(Observer::live)
                .containsExactly(true, true);
    }

    @Test
    void nodeHeartbeatsUseStoreClockAndAreDeletedWithNode() {
        putTopology();
        Revision start = revision();
        heartbeats.recordHeartbeat(new NodeId("stranger"));
        heartbeats.recordHeartbeat(NODE_1);
        advanceClock(Duration.ofSeconds(60));
        heartbeats.recordHeartbeat(new NodeId("node-2"));
        assertThat(heartbeats.latest()).hasSize(2);
        assertThat(heartbeatAge(NODE_1)).isGreaterThanOrEqualTo(Duration.ofSeconds(60));
        heartbeats.recordHeartbeat(NODE_1);
        assertThat(heartbeatAge(NODE_1)).isLessThan(Duration.ofSeconds(60));
        assertThat(revision()).isEqualTo(start);

        change(change -> {
            change.record(entry(EventType.NODE_DELETED));
            change.delete(NODE_1);
        });
        assertThat(heartbeats.latest()).containsOnlyKeys(new NodeId("node-2"));
    }

    private Duration heartbeatAge(NodeId node) {
        return requireNonNull(heartbeats.latest().get(node)).age();
    }

    @Test
    void heartbeatCreatesNoRevision() {
        putTopology();
        ObserverId observerId = new ObserverId("observer-1");
        observers.heartbeat(observerId, "here", 3);
        Revision start = revision();

        assertThat(observers.heartbeat(observerId, "here", 3)).hasSize(1);

        assertThat(revision()).isEqualTo(start);
    }

    @Test
    void advancesEachScheduleToTheTimeOfTheChange() {
        assertThat(find(view -> view.scheduledUntil("nightly"))).isEmpty();
        for (int run = 0; run < 2; run++) {
            Instant before = store.read(StateView::now);
            change(change -> change.advanceSchedule("nightly"));

            assertThat(find(view -> view.scheduledUntil("nightly")).orElseThrow())
                    .isBetween(before.minusNanos(1_000), store.read(StateView::now));
        }
        assertThat(find(view -> view.scheduledUntil("weekly"))).isEmpty();
    }

    @Test
    void oneActiveOperationHoldsALockAtATime() {
        Operation first = putOperation(operation(1, "shop"));
        putOperation(operation(2, "cart"));

        assertThatThrownBy(() -> putOperation(operation(3, "shop"))).isInstanceOf(IllegalStateException.class);

        Operation finished = putOperation(ended(first, SOME_TIME));
        Operation third = putOperation(operation(3, "shop"));
        assertThat(find(view -> view.operation(first.id()))).contains(finished);
        assertThat(list(view -> view.activeOperations()))
                .extracting(operation -> operation.id().value().getLeastSignificantBits())
                .containsExactly(2L, 3L);
        assertThat(list(view -> view.operations(Optional.of(SHOP), Optional.empty(), Optional.empty(), 10)))
                .containsExactly(third, finished);
        assertThat(list(view -> view.operations(Optional.of(SHOP), Optional.empty(), Optional.of(third.version()), 10)))
                .containsExactly(finished);
        assertThat(list(view -> view.operations(Optional.empty(), Optional.empty(), Optional.empty(), 1)))
                .containsExactly(third);
        assertThat(list(view ->
                        view.operations(Optional.of(SHOP), Optional.of(finished.state()), Optional.empty(), 10)))
                .containsExactly(finished);
    }

    @Test
    void operationTakesAnotherLockOnlyIfItIsFree() {
        Operation shop = putOperation(operation(1, "shop"));
        Operation cart = putOperation(operation(2, "cart"));
        List<String> both = List.of(shop.locks().getFirst(), cart.locks().getFirst());
        Operation extended = shop.redefined(both, shop.parameters());

        assertThatThrownBy(() -> putOperation(extended)).isInstanceOf(IllegalStateException.class);

        putOperation(ended(cart, SOME_TIME));
        putOperation(extended);
        assertThat(find(view -> view.operation(shop.id())).map(Operation::locks))
                .contains(both);
    }

    @Test
    void listsOperationsOfOneTypeNewestFirst() {
        Operation shop = putOperation(operation(1, "shop"));
        Operation cart = putOperation(operation(2, "cart"));
        String type = shop.type();

        assertThat(list(view -> view.operationsOfType(type, Optional.empty(), Optional.empty(), 10)))
                .containsExactly(cart, shop);
        assertThat(list(view -> view.operationsOfType(type, Optional.empty(), Optional.empty(), 1)))
                .containsExactly(cart);
        assertThat(list(view -> view.operationsOfType(type, Optional.empty(), Optional.of(cart.version()), 10)))
                .containsExactly(shop);
        assertThat(list(view -> view.operationsOfType(type, Optional.of(SHOP), Optional.empty(), 10)))
                .containsExactly(shop);
        assertThat(list(view -> view.operationsOfType("BACKUP", Optional.empty(), Optional.empty(), 10)))
                .isEmpty();
    }

    @Test
    void onlyOneConcurrentOperationStartSucceeds() throws Exception {
        List<Boolean> won = inParallel(WRITERS, writer -> {
            try {
                putOperation(operation(writer, "shop"));
                return true;
            } catch (IllegalStateException e) {
                return false;
            }
        });

        assertThat(won).containsOnlyOnce(true);
        assertThat(list(view -> view.activeOperations())).hasSize(1);
    }

    @Test
    void rejectsTwoOperationsInOneRevision() {
        assertThatThrownBy(() -> change(change -> {
                    change.record(entry(EventType.OPERATION_STARTED));
                    change.put(operation(1, "shop"));
                    change.put(operation(2, "cart"));
                }))
                .isInstanceOf(IllegalStateException.class);
    }

    @Test
    void leaseIsGrantedRenewedAndTakenOverAfterExpiry() {
        Lease first = leases.acquire("work", "one", Duration.ofSeconds(10)).orElseThrow();
        assertThat(leases.acquire("work", "two", LONG)).isEmpty();
        Lease other = leases.acquire("other-work", "two", LONG).orElseThrow();
        assertThat(other.holder()).isEqualTo("two");

        advanceClock(Duration.ofSeconds(5));
        Lease renewed = leases.acquire("work", "one", Duration.ofSeconds(10)).orElseThrow();
        assertThat(renewed.fencingToken()).isEqualTo(first.fencingToken());

        advanceClock(Duration.ofSeconds(11));
        Lease taken = leases.acquire("work", "two", Duration.ofSeconds(10)).orElseThrow();
        assertThat(taken.fencingToken()).isGreaterThan(first.fencingToken());
        assertThat(leases.acquire("work", "one", LONG)).isEmpty();

        advanceClock(Duration.ofSeconds(11));
        Lease regained = leases.acquire("work", "two", Duration.ofSeconds(10)).orElseThrow();
        assertThat(regained.fencingToken()).isGreaterThan(taken.fencingToken());
    }

    @Test
    void deadReplicaLosesLeaseAndVoteAfterStoreClockIsSetBack() {
        Lease lost = leases.acquire("work", "dead", Duration.ofSeconds(10)).orElseThrow();
        observers.heartbeat(new ObserverId("observer-1"), "here", 3);

        advanceClock(Duration.ofMinutes(-5));

        Lease taken = leases.acquire("work", "two", Duration.ofSeconds(10)).orElseThrow();
        assertThat(taken.fencingToken()).isGreaterThan(lost.fencingToken());
        assertThat(leases.acquire("work", "dead", Duration.ofSeconds(10))).isEmpty();
        assertThat(observers.heartbeat(new ObserverId("observer-2"), "here", 3))
                .extracting(Observer::live)
                .containsExactly(false, true);
        assertThat(list(view -> view.observers())).extracting(Observer::live).containsExactly(false, true);
    }

    @Test
    void releasedLeaseIsRegrantedWithHigherToken() {
        Lease first = leases.acquire("work", "one", LONG).orElseThrow();
        leases.release(first);
        Lease second = leases.acquire("work", "two", LONG).orElseThrow();
        assertThat(second.fencingToken()).isGreaterThan(first.fencingToken());

        leases.release(first);

        assertThat(leases.acquire("work", "one", LONG)).isEmpty();
        leases.release(new Lease("never-granted", "one", 1, SOME_TIME));
    }

    @Test
    void listsHeldLeasesByPrefix() {
        Lease first = leases.acquire("work 1", "one", LONG).orElseThrow();
        assertThat(leases.acquire("work 2", "two", Duration.ofSeconds(10))).isPresent();
        assertThat(leases.acquire("rest 1", "two", LONG)).isPresent();
        assertThat(leases.listHeld("work ")).containsExactlyInAnyOrder("work 1", "work 2");

        leases.release(first);
        assertThat(leases.listHeld("work ")).containsExactly("work 2");
        advanceClock(Duration.ofSeconds(11));
        assertThat(leases.listHeld("work ")).isEmpty();
    }

    @Test
    void expiresEarlyOnlyTheNamedLeasesWithLittleTimeLeft() {
        leases.acquireAll(List.of("old", "other"), "one", Duration.ofSeconds(10));
        leases.acquireAll(List.of("renewed"), "one", Duration.ofSeconds(50));

        leases.expireEarly(List.of("old", "renewed"), Duration.ofSeconds(20));

        assertThat(leases.acquireAll(List.of("old", "other", "renewed"), "two", LONG))
                .singleElement()
                .returns("old", Lease::name)
                .returns(2L, Lease::fencingToken);
    }

    @Test
    void onlyOneConcurrentLeaseAcquisitionSucceeds() throws Exception {
        List<Boolean> won = inParallel(
                WRITERS,
                writer -> leases.acquire("work", "holder-" + writer, LONG).isPresent());

        assertThat(won).containsOnlyOnce(true);
    }

    @Test
    void rejectsChangeUnderLostLease() {
        Lease first = leases.acquire("work", "one", Duration.ofSeconds(10)).orElseThrow();
        Revision done = store.change(change -> {
            change.requireLease(first);
            return change.record(entry(EventType.OPERATION_STARTED));
        });
        advanceClock(Duration.ofSeconds(11));
        // The lease has expired but has not been granted to another holder.
        change(change -> change.requireLease(first));
        assertThat(leases.acquire("work", "two", LONG)).isPresent();

        assertThatThrownBy(() -> change(change -> {
                    change.record(entry(EventType.OPERATION_STARTED));
                    change.requireLease(first);
                }))
                .isInstanceOf(LeaseLostException.class)
                .hasMessageContaining("work");
        assertThat(revision()).isEqualTo(done);
    }

    @Test
    void storesIdempotencyRecordPerServiceAndKey() {
        IdempotencyRecord stored = new IdempotencyRecord(
                "region-service",
                "alice:k1",
                "digest",
                201,
                "{\"ETag\":\"\\\"5\\\"\"}",
                "{\"id\":\"shop\"}",
                SOME_TIME);

        change(change -> change.putIdempotencyRecord(stored));

        assertThat(find(view -> view.idempotencyRecord("region-service", "alice:k1")))
                .contains(stored);
        assertThat(find(view -> view.idempotencyRecord("failover-service", "alice:k1")))
                .isEmpty();
        assertThat(find(view -> view.idempotencyRecord("region-service", "bob:k1")))
                .isEmpty();
    }

    @Test
    void cursorNeverMovesBackward() {
        assertThat(cursor("webhook")).isEqualTo(Revision.NONE);

        change(change -> change.advanceCursor("webhook", new Revision(5)));
        change(change -> change.advanceCursor("webhook", new Revision(3)));

        assertThat(cursor("webhook")).isEqualTo(new Revision(5));
        assertThat(cursor("other")).isEqualTo(Revision.NONE);
    }

    @Test
    void retentionDeletesExpiredDataAndKeepsLatestEvent() {
        putTopology();
        observers.heartbeat(new ObserverId("observer-1"), "here", 3);
        change(change -> change.put(opinion("observer-1", "node-1", Opinion.UP)));
        Instant now = store.read(view -> view.now());
        change(change -> change.putIdempotencyRecord(
                new IdempotencyRecord("region-service", "old", "digest", 200, "{}", "", now)));
        Operation active = putOperation(operation(1, "shop"));
        Operation finished = putOperation(ended(putOperation(operation(2, "cart")), now));
        Revision newest = revision();
        Lease old = leases.acquire("operation-cart", "one", LONG.dividedBy(10)).orElseThrow();

        advanceClock(LONG);
        assertThat(leases.acquire("operation-shop", "one", LONG)).isPresent();
        retention.prune(LONG.multipliedBy(2), LONG.multipliedBy(2), LONG.multipliedBy(2));
        assertThat(find(view -> view.operation(finished.id()))).isPresent();
        assertThat(eventsAfter(new Revision(newest.value() - 2))).hasSize(2);

        long deleted = retention.prune(LONG.dividedBy(2), LONG.dividedBy(2), LONG.dividedBy(2));

        assertThat(deleted).isGreaterThanOrEqualTo(4);
        assertThat(leases.acquire("operation-shop", "another", LONG)).isEmpty();
        Lease renewed = leases.acquire("operation-cart", "another", LONG).orElseThrow();
        assertThat(renewed.fencingToken()).isEqualTo(old.fencingToken());
        assertThatThrownBy(() -> change(change -> change.requireLease(old))).isInstanceOf(LeaseLostException.class);
        assertThat(list(view -> view.journal(JournalFilter.ALL, Optional.empty(), 10)))
                .extracting(JournalEvent::revision)
                .containsExactly(newest);
        assertThat(find(view -> view.eventsAfter(new Revision(newest.value() - 2), 10)))
                .isEmpty();
        assertThat(eventsAfter(new Revision(newest.value() - 1))).hasSize(1);
        assertThat(find(view -> view.operation(finished.id()))).isEmpty();
        assertThat(find(view -> view.operation(active.id()))).isPresent();
        assertThat(find(view -> view.idempotencyRecord("region-service", "old")))
                .isEmpty();
        assertThat(list(view -> view.opinions())).hasSize(1);
        assertThat(record(EventType.OBSERVER_LOST)).isEqualTo(newest.next());
    }
}
