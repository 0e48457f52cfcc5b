package dev.holdfast.platform.store;

import static dev.holdfast.model.StoreFixtures.cluster;
import static dev.holdfast.model.StoreFixtures.entry;
import static dev.holdfast.model.StoreFixtures.node;
import static dev.holdfast.model.StoreFixtures.region;

import dev.holdfast.model.StoreFixtures;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.id.Revision;
import dev.holdfast.model.journal.EventType;
import dev.holdfast.model.journal.JournalEvent;
import dev.holdfast.model.topology.Region;
import dev.holdfast.platform.store.operation.Operation;
import dev.holdfast.platform.store.operation.OperationId;
import dev.holdfast.platform.store.operation.OperationState;
import dev.holdfast.platform.store.operation.OperationStep;
import dev.holdfast.platform.store.operation.OperationSubject;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Timeout;

/**
 * Provides the store under test and helper methods. The journal may contain events from earlier tests; all other data
 * starts empty.
 */
@Timeout(60)
abstract class StoreContractBase {

    static final int WRITERS = 8;

    static final Duration LONG = Duration.ofHours(1);

    static final ClusterId SHOP = new ClusterId("shop");

    static final NodeId NODE_1 = new NodeId("node-1");

    ClusterStateStore store;

    Leases leases;

    ObserverRegistry observers;

    NodeHeartbeats heartbeats;

    StoreRetention retention;

    /** The interfaces of the store under test. */
    protected record StoreComponents(
            ClusterStateStore store,
            Leases leases,
            ObserverRegistry observers,
            NodeHeartbeats heartbeats,
            StoreRetention retention) {}

    protected abstract StoreComponents resetStore();

    /** Advances the store's clock by {@code time}. */
    protected abstract void advanceClock(Duration time);

    @BeforeEach
    void setUp() {
        StoreComponents storeComponents = resetStore();
        store = storeComponents.store();
        leases = storeComponents.leases();
        observers = storeComponents.observers();
        heartbeats = storeComponents.heartbeats();
        retention = storeComponents.retention();
    }

    void putTopology() {
        change(change -> {
            change.record(entry(EventType.REGION_DECLARED));
            change.put(region("north", "a", "b"));
            change.record(entry(EventType.CLUSTER_DECLARED));
            change.put(cluster("shop"));
            change.put(node("node-1", "shop", "north", "a"));
            change.put(node("node-2", "shop", "north", "a"));
        });
    }

    Region putRegion(String id, String... zones) {
        return store.change(change -> {
            change.record(entry(EventType.REGION_DECLARED));
            return change.put(region(id, zones));
        });
    }

    /** Returns a RUNNING operation that locks the cluster and whose ID is derived from {@code number}. */
    static Operation operation(long number, String cluster) {
        return new Operation(
                new OperationId(new UUID(0, number)),
                "ROLLING_RESTART",
                OperationSubject.of(new ClusterId(cluster), Optional.empty()),
                List.of("nodes/" + cluster),
                Optional.of(new OperationId(new UUID(1, number))),
                OperationState.RUNNING,
                Map.of("maxUnavailable", 1, "reason", "a new version"),
                List.of(OperationStep.pending("drain/node-1", "drain", Optional.of(NODE_1), Map.of(), List.of())),
                "tester",
                StoreFixtures.SOME_TIME.plusSeconds(number),
                Optional.empty(),
                Optional.empty(),
                Revision.NONE);
    }

    static Operation ended(Operation operation, Instant at) {
        return operation.ended(OperationState.SUCCEEDED, at, "all nodes restarted");
    }

    Operation putOperation(Operation operation) {
        return store.change(change -> {
            change.record(entry(EventType.OPERATION_STARTED));
            return change.put(operation);
        });
    }

    Revision record(EventType type) {
        return store.change(change -> change.record(entry(type)));
    }

    void change(Consumer<StateChange> work) {
        store.change(change -> {
            work.accept(change);
            return true;
        });
    }

    Revision revision() {
        return store.read(view -> view.revision());
    }

    List<JournalEvent> eventsAfter(Revision known) {
        return find(view -> view.eventsAfter(known, 10_000)).orElseThrow();
    }

    <T> List<T> list(Function<StateView, List<T>> query) {
        return store.read(query);
    }

    <T> Optional<T> find(Function<StateView, Optional<T>> query) {
        return store.read(query);
    }

    Revision cursor(String consumer) {
        return store.read(view -> view.cursor(consumer));
    }

    interface Task<T> {
        T run(int number);
    }

    static <T> List<T> inParallel(int threads, Task<T> task) throws InterruptedException, ExecutionException {
        CountDownLatch together = new CountDownLatch(threads);
        List<Callable<T>> tasks = IntStream.range(0, threads)
                .<Callable<T>>mapToObj(number -> () -> {
                    together.countDown();
                    together.await();
                    return task.run(number);
                })
                .toList();
        try (ExecutorService pool = Executors.newVirtualThreadPerTaskExecutor()) {
            List<T> results = new ArrayList<>();
            for (Future<T> future : pool.invokeAll(tasks)) {
                results.add(future.get());
            }
            return results;
        }
    }
}
