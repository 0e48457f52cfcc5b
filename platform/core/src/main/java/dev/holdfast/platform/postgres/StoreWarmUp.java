package dev.holdfast.platform.postgres;

import dev.holdfast.model.health.HealthStatus;
import dev.holdfast.model.health.NodeHealth;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.id.RegionId;
import dev.holdfast.model.id.Revision;
import dev.holdfast.model.id.ZoneId;
import dev.holdfast.model.journal.EventType;
import dev.holdfast.model.journal.JournalEntry;
import dev.holdfast.model.network.Endpoint;
import dev.holdfast.model.topology.AdminState;
import dev.holdfast.model.topology.Cluster;
import dev.holdfast.model.topology.FailoverTraits;
import dev.holdfast.model.topology.HttpClusterSpec;
import dev.holdfast.model.topology.Node;
import dev.holdfast.model.topology.Region;
import dev.holdfast.platform.lifecycle.StopSignal;
import dev.holdfast.platform.postgres.PostgresView.RevisionCounter;
import dev.holdfast.platform.store.StateChange;
import dev.holdfast.platform.store.StoreUnavailableException;
import dev.holdfast.platform.store.WarmUpTask;
import dev.holdfast.platform.store.operation.Operation;
import dev.holdfast.platform.store.operation.OperationId;
import dev.holdfast.platform.store.operation.OperationState;
import dev.holdfast.platform.store.operation.OperationSubject;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.random.RandomGenerator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.ApplicationArguments;
import org.springframework.boot.ApplicationRunner;

/**
 * Loads the classes that changes need, and runs the {@link WarmUpTask}s. That takes seconds on a busy host, which the
 * first change would otherwise spend with the revision lock held, and past its timeouts.
 *
 * <p>It runs sample changes without the lock, and rolls them back. All keys are random, so it waits for no other
 * transaction, and none waits for it. Only one short sample precedes readiness. The tasks make hundreds of round trips,
 * so they run in the background.
 */
final class StoreWarmUp implements ApplicationRunner, AutoCloseable {

    private static final Logger log = LoggerFactory.getLogger(StoreWarmUp.class);

    private static final String NAME = "warm-up";
    private static final Duration RETRY_INTERVAL = Duration.ofSeconds(5);

    /** The JVM interprets a method until it has been called about 200 times. One run only loads the classes. */
    private static final int RUNS = 12;

    private final StoreTransactions transactions;
    private final StoreRepositories tables;
    private final StoreEncryption encryption;
    private final RandomGenerator random;
    private final List<WarmUpTask> pending = new ArrayList<>();
    private final StopSignal closed = new StopSignal();

    StoreWarmUp(
            StoreTransactions transactions,
            StoreRepositories tables,
            StoreEncryption encryption,
            List<WarmUpTask> tasks,
            RandomGenerator random) {
        this.transactions = transactions;
        this.tables = tables;
        this.encryption = encryption;
        this.random = random;
        Collections.nCopies(RUNS, tasks).forEach(pending::addAll);
    }

    /** A service must start without the store, as it does when it is the one that creates the store's primary. */
    @Override
    public void run(ApplicationArguments arguments) {
        if (!attempt(StoreWarmUp::writeAndRead)) {
            pending.addFirst(StoreWarmUp::writeAndRead);
        }
        Thread.ofVirtual().name("store-warm-up").start(this::runPending);
    }

    private void runPending() {
        Duration pause = Duration.ZERO;
        while (!pending.isEmpty() && !closed.await(pause)) {
            if (attempt(pending.getFirst())) {
                pending.removeFirst();
                pause = Duration.ZERO;
            } else {
                pause = RETRY_INTERVAL;
            }
        }
    }

    /** Returns false if the task must be repeated. */
    private boolean attempt(WarmUpTask task) {
        try {
            return runAndRollBack(task);
        } catch (StoreUnavailableException e) {
            log.debug("The warm-up waits for the store: {}", e.getMessage());
            return false;
        } catch (RuntimeException e) {
            if (!closed.await(Duration.ZERO)) {
                log.warn("The warm-up failed, so the first change and the first failover will be slower", e);
            }
            close();
            return true;
        }
    }

    /**
     * Returns the task's result.
     *
     * @throws StoreUnavailableException if the store is unavailable
     */
    boolean runAndRollBack(WarmUpTask task) {
        return transactions.runAndRollBack(() -> task.run(newChange()));
    }

    private StateChange newChange() {
        RevisionCounter counter = RevisionCounter.read(tables.jdbc());
        Revision unused = new Revision(random.nextLong(Long.MAX_VALUE / 4, Long.MAX_VALUE / 2));
        RevisionCounter sample = new RevisionCounter(
                unused, counter.now(), counter.encryptionKeys(), counter.encryptionEpoch(), counter.roundTrip());
        // The clock stands still, because the limit on the duration of a change protects only the lock.
        return new PostgresChange(tables, Duration.ZERO, sample, encryption.cipherFor(counter), () -> 0);
    }

    @Override
    public void close() {
        closed.stop();
    }

    static boolean writeAndRead(StateChange change) {
        String id = NAME + "-" + change.revision().value();
        change.record(JournalEntry.of(EventType.CLUSTER_DECLARED, NAME, NAME));
        ZoneId zone = new ZoneId(NAME);
        Region region = change.put(new Region(new RegionId(id), NAME, List.of(zone), Map.of(), Revision.NONE));
        Cluster cluster = change.put(new Cluster(new ClusterId(id), HttpClusterSpec.DEFAULT, Revision.NONE));
        Node node = new Node(
                new NodeId(id),
                cluster.id(),
                region.id(),
                zone,
                new Endpoint(id, 1),
                1,
                FailoverTraits.DEFAULT,
                Map.of(),
                AdminState.ENABLED,
                Optional.empty(),
                Revision.NONE);
        change.putNodes(List.of(node));
        NodeHealth health = change.put(new NodeHealth(
                node.id(), HealthStatus.UNKNOWN, Optional.empty(), 0, change.now(), NAME, Revision.NONE, false));
        change.put(health);
        change.put(new Operation(
                OperationId.derivedFrom(id),
                NAME,
                OperationSubject.of(cluster.id(), Optional.empty()),
                List.of(id),
                Optional.empty(),
                OperationState.RUNNING,
                Map.of(),
                List.of(),
                NAME,
                change.now(),
                Optional.empty(),
                Optional.empty(),
                Revision.NONE));
        change.clusterSnapshot(cluster);
        change.opinionsOn(node.id());
        return true;
    }
}
