package dev.holdfast.failover.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.api.agent.AgentAddress;
import dev.holdfast.api.json.HoldfastJson;
import dev.holdfast.api.upgrade.UpgradeAgentApi;
import dev.holdfast.failover.availability.decision.Writability;
import dev.holdfast.failover.promotion.HeldCluster;
import dev.holdfast.failover.restore.RestoreOperations;
import dev.holdfast.failover.upgrade.decision.UpgradeSnapshot;
import dev.holdfast.failover.upgrade.decision.UpgradeSteps;
import dev.holdfast.model.StoreFixtures;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.id.Revision;
import dev.holdfast.model.journal.EventType;
import dev.holdfast.model.network.Endpoint;
import dev.holdfast.model.replication.ClusterPrimary;
import dev.holdfast.model.replication.FailoverSlots;
import dev.holdfast.model.replication.FencingToken;
import dev.holdfast.model.replication.ListenerRedirect;
import dev.holdfast.model.replication.PrimaryRecord;
import dev.holdfast.model.replication.SyncQuorum;
import dev.holdfast.model.secret.Secret;
import dev.holdfast.model.state.ClusterState.ClusterSnapshot;
import dev.holdfast.model.topology.Cluster;
import dev.holdfast.model.topology.ClusterSpec;
import dev.holdfast.model.topology.FailoverTraits;
import dev.holdfast.platform.operation.OperationDecider;
import dev.holdfast.platform.operation.OperationDecision;
import dev.holdfast.platform.operation.Operations;
import dev.holdfast.platform.operation.polling.StepCall;
import dev.holdfast.platform.secret.SecretFiles;
import dev.holdfast.platform.store.StateView;
import dev.holdfast.platform.store.memory.InMemoryClusterStateStore;
import dev.holdfast.platform.store.operation.Operation;
import dev.holdfast.platform.store.operation.OperationId;
import dev.holdfast.platform.store.operation.OperationState;
import dev.holdfast.platform.store.operation.StepState;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.springframework.web.client.ResourceAccessException;
import tools.jackson.databind.json.JsonMapper;

/**
 * One seeded history of an upgrade, on one thread and a virtual clock. It runs the production handler, operation decider
 * and failover decider. Other events happen between the calls of the upgrade, and inside its calls to agents.
 */
final class UpgradeWorld {

    private static final int ROUNDS_WITH_EVENTS = 400;
    private static final int MAX_ROUNDS = 5000;
    private static final JsonMapper JSON = HoldfastJson.jsonMapper();
    private static final OperationId ID = new OperationId(new UUID(0, 1));

    /** Ends a call as the death of its process would. */
    private static final class Crash extends Error {
        private static final long serialVersionUID = 1L;
    }

    final Random random;

    /** What has happened, so that a test can tell that its seeds reach the cases that matter. */
    final Set<String> seen = new TreeSet<>();

    private final boolean withFailovers;
    private final SimulatedCluster source;
    private final SimulatedCluster target;
    private final InMemoryClusterStateStore store = new InMemoryClusterStateStore(this::now);
    private final Map<ClusterId, String> passwords = new HashMap<>();
    private final Set<Integer> acknowledged = new HashSet<>();
    private final List<Runnable> calls = new ArrayList<>();
    private Instant now = Instant.parse("2026-01-01T00:00:00Z");
    private Optional<UpgradeSnapshot> known = Optional.empty();
    private Revision knownRevision = Revision.NONE;
    private UpgradeHandler handler;
    private ClusterId serving;
    private boolean ignoresHolds;
    private boolean quiet;
    private boolean storeIsDown;
    private int depth;

    /** @param withFailovers whether primaries fail too, which may end the upgrade */
    UpgradeWorld(long seed, boolean withFailovers) {
        this.random = new Random(seed * 0x9E3779B97F4A7C15L);
        this.withFailovers = withFailovers;
        this.source = new SimulatedCluster(this, "db", random.nextBoolean() ? 15 : 17, true);
        this.target =
                new SimulatedCluster(this, "db18", source.version == 15 && random.nextInt(3) == 0 ? 16 : 18, false);
        this.serving = source.id;
        this.handler = newReplica();
    }

    /** Lets planned switchovers disregard the holds. */
    UpgradeWorld ignoringHolds() {
        ignoresHolds = true;
        return this;
    }

    Instant now() {
        return now;
    }

    SimulatedCluster peerOf(SimulatedCluster cluster) {
        return cluster.equals(source) ? target : source;
    }

    NodeId primaryOf(ClusterId cluster) {
        return primary(cluster).record().primaryState().primary();
    }

    Map<String, String> parameters(ClusterId cluster) {
        return cluster(cluster).effectiveParameters();
    }

    private ClusterPrimary primary(ClusterId cluster) {
        return cluster(cluster).primary().orElseThrow();
    }

    /** The servers and clients go on while the store is down. */
    private ClusterSnapshot cluster(ClusterId id) {
        return snapshot().cluster(id).orElseThrow();
    }

    private UpgradeSnapshot snapshot() {
        if (!storeIsDown && !store.read(StateView::revision).equals(knownRevision)) {
            knownRevision = store.read(StateView::revision);
            known = Optional.of(new UpgradeStore(store, ID).read());
        }
        return known.orElseThrow();
    }

    private Operation operation() {
        return snapshot().operation();
    }

    private UpgradeHandler newReplica() {
        Function<AgentAddress, UpgradeAgentApi> agents =
                address -> address.endpoint().host().startsWith("db18") ? target : source;
        return new UpgradeHandler(
                new UpgradeClients(
                        store,
                        new UpgradeAgents(store, agents, agents, SecretFiles.NONE),
                        SecretFiles.NONE,
                        () -> Duration.between(Instant.EPOCH, now).toNanos(),
                        () -> Secret.of("generated")),
                calls::add,
                ID);
    }

    void run() {
        start();
        for (int round = 0; storeIsDown || !operation().state().isFinal(); round++) {
            assertThat(round).as("rounds until the upgrade has ended").isLessThan(MAX_ROUNDS);
            quiet = round >= ROUNDS_WITH_EVENTS;
            now = now.plusMillis(500);
            step();
        }
        Operation ended = operation();
        seen.add(ended.state().name());
        checkInvariants();
        SimulatedCluster last = primary(source.id).servedBy().isPresent() ? target : source;
        assertThat(last.acceptsWrites)
                .as("the listeners lead to a writable cluster: %s", ended.outcome())
                .isTrue();
        assertThat(primary(source.id).redirect().flatMap(ListenerRedirect::heldSince))
                .isEmpty();
        assertThat(List.of(primary(source.id).holds(), primary(target.id).holds()))
                .allMatch(List::isEmpty);
        Optional<String> rollbackLost = UpgradeStore.upgradeOf(ended).rollbackLost();
        rollbackLost.ifPresent(_ -> seen.add("rollback lost"));
        if (!withFailovers) {
            assertThat(ended.state()).as("%s", ended.outcome()).isNotEqualTo(OperationState.FAILED);
            assertThat(rollbackLost).as("why the rollback was lost").isEmpty();
        }
    }

    private void start() {
        store.change(change -> {
            change.record(StoreFixtures.entry(EventType.REGION_DECLARED));
            return change.put(StoreFixtures.region("eu", "a"));
        });
        for (SimulatedCluster cluster : List.of(source, target)) {
            declare(cluster.id, "first");
            store.change(change -> {
                change.record(StoreFixtures.entry(EventType.CLUSTER_BOOTSTRAPPED));
                for (String name : List.of(cluster.id + "-0", cluster.id + "-1")) {
                    change.put(StoreFixtures.node(name, cluster.id.value(), "eu", "a")
                            .withAddress(new Endpoint(name, 5432))
                            .withFailover(new FailoverTraits(Optional.of(new Endpoint(name, 8008)), 100, false)));
                    change.put(StoreFixtures.healthy(name));
                }
                return change.put(new ClusterPrimary(
                        cluster.id,
                        PrimaryRecord.initial(new NodeId(cluster.id + "-0"), 1, SyncQuorum.NONE, now),
                        Optional.empty(),
                        Revision.NONE));
            });
        }
        List<ClusterId> withFailoverSlots = Stream.of(source, target)
                .filter(SimulatedCluster::canSynchronizeSlots)
                .map(cluster -> cluster.id)
                .toList();
        store.change(change -> Operations.start(
                change,
                ID,
                UpgradeOperations.define(change, source.id, target.id, withFailoverSlots),
                Optional.empty(),
                "ada"));
    }

    private void declare(ClusterId id, String password) {
        ClusterSpec spec = JSON.readValue("""
                {"type": "POSTGRESQL", "listeners": {"readWrite": 5432}, "roles": {"shop": {"password": "%s"}}}""".formatted(password), ClusterSpec.class);
        passwords.put(id, password);
        store.change(change -> {
            change.record(StoreFixtures.entry(EventType.CLUSTER_DECLARED));
            return change.put(new Cluster(
                    id, spec, change.cluster(id).map(Cluster::version).orElse(Revision.NONE)));
        });
    }

    /** Lets something happen, makes one decision as the engine does, and runs one of the calls that are waiting. */
    private void step() {
        nextEvent();
        if (!storeIsDown) {
            OperationDecision<StepCall> decision = store.read(view -> OperationDecider.decide(
                    new OperationDecider.Input(
                            Operations.require(view, ID), now, now, Duration.ZERO, view::operation, "test"),
                    graph -> handler.observe(view, graph)));
            if (decision.hasChanges()) {
                store.change(change -> {
                    change.recordAll(decision.journal());
                    Operation stored = change.put(decision.operation());
                    if (stored.state().isFinal()) {
                        handler.onEnd(change, stored);
                    }
                    return stored;
                });
            }
            decision.actions().forEach(action -> handler.start(action, now));
        }
        if (!calls.isEmpty()) {
            try {
                calls.remove(random.nextInt(calls.size())).run();
            } catch (Crash _) {
                seen.add("crash");
                handler = newReplica();
            }
        }
        checkInvariants();
    }

    /** Delays a call to an agent, lets the world go on meanwhile, and sometimes loses the request or the response. */
    <T> T overNetwork(Supplier<T> call) {
        interleave();
        T response = call.get();
        interleave();
        return response;
    }

    private void interleave() {
        now = now.plusMillis(random.nextInt(400));
        checkInvariants();
        nextEvent();
        int fault = quiet ? -1 : random.nextInt(120);
        if (fault == 0) {
            throw new Crash();
        } else if (fault == 1 && depth == 0) {
            // This replica is paused, loses its lease, and continues after another one has worked for a while.
            handler = newReplica();
            depth++;
            for (int steps = random.nextInt(12); steps > 0; steps--) {
                step();
            }
            depth--;
        } else if (fault > 1 && fault < 5) {
            seen.add("timeout");
            now = now.plusSeconds(3);
            throw new ResourceAccessException("Read timed out");
        }
    }

    private void nextEvent() {
        for (SimulatedCluster cluster : List.of(source, target)) {
            if (cluster.acceptsWrites) {
                cluster.rows.add(acknowledged.size());
                acknowledged.add(acknowledged.size());
            }
        }
        if (storeIsDown) {
            if (random.nextInt(3) == 0) {
                store.endOutage();
                storeIsDown = false;
            }
            return;
        }
        List.of(source, target).forEach(cluster -> storeRecord(cluster, UnaryOperator.identity()));
        SimulatedCluster cluster = random.nextBoolean() ? source : target;
        switch (quiet ? -1 : random.nextInt(120)) {
            case -1 -> end();
            case 0, 1, 2 -> interrupt(cluster, "rollout", HeldCluster::rollsOut);
            case 3, 4 ->
                interrupt(
                        cluster,
                        "switchover",
                        held -> held.switchOver(false, false).isEmpty());
            case 5 -> restart(cluster);
            case 6 -> failOver(cluster);
            case 7 -> restore(cluster);
            case 8 -> rotatePassword(cluster);
            case 9, 10, 11 -> alignPasswords();
            case 12 -> {
                checkInvariants();
                store.startOutage();
                storeIsDown = true;
            }
            case 13, 14, 15, 16, 17, 18 -> moveListeners();
            default -> {}
        }
    }

    private HeldCluster held(SimulatedCluster cluster) {
        return new HeldCluster(
                ignoresHolds ? List.of() : primary(cluster.id).holds(),
                cluster.failoverSlots(),
                cluster.areSlotsSynchronized());
    }

    private void interrupt(SimulatedCluster cluster, String cause, Predicate<HeldCluster> isAccepted) {
        boolean accepted = isAccepted.test(held(cluster));
        seen.add(cause + (accepted ? " of " : " held on ") + (cluster.id.equals(serving) ? "publisher" : "subscriber"));
        if (accepted) {
            promoteStandby(cluster);
        }
    }

    private void restart(SimulatedCluster cluster) {
        boolean isCopying = operation().steps().stream()
                .anyMatch(step -> step.kind().equals(UpgradeSteps.COPY_DATA) && step.state() == StepState.RUNNING);
        assertThat(isCopying
                        && !ignoresHolds
                        && held(cluster).restartPrimary(false).isEmpty())
                .as("a restart discards the copy")
                .isFalse();
    }

    private void failOver(SimulatedCluster cluster) {
        assertThat(held(cluster).failsOverAtOnce())
                .as("no hold delays a failover")
                .isTrue();
        if (withFailovers && random.nextInt(3) == 0) {
            promoteStandby(cluster);
        }
    }

    private void promoteStandby(SimulatedCluster cluster) {
        cluster.promoteStandby();
        storeRecord(cluster, record -> {
            long epoch = record.fencingToken().epoch();
            return PrimaryRecord.initial(new NodeId(cluster.id + "-" + epoch % 2), 1, SyncQuorum.NONE, now)
                    .withFencingToken(new FencingToken(epoch + 1, 1));
        });
    }

    /** Also records the failover slots that the primary reports. */
    private void storeRecord(SimulatedCluster cluster, UnaryOperator<PrimaryRecord> update) {
        ClusterPrimary stored = primary(cluster.id);
        PrimaryRecord next = update.apply(stored.record())
                .withFailoverSlots(new FailoverSlots(1, cluster.failoverSlots(), Set.of()));
        if (!next.equals(stored.record())) {
            store.change(change -> {
                change.record(StoreFixtures.entry(EventType.REPLICATION_CHANGED));
                return change.put(stored.with(next));
            });
        }
    }

    private void restore(SimulatedCluster cluster) {
        Optional<Operation> blocker =
                store.read(view -> Operations.lockHolder(view, RestoreOperations.locks(cluster.id, true)));
        assertThat(blocker.isPresent())
                .as("a restore is rejected")
                .isEqualTo(!operation().state().isFinal());
    }

    /** Changes the password on one cluster only. A change after the commit point applies to the new serving cluster. */
    private void rotatePassword(SimulatedCluster cluster) {
        checkInvariants();
        declare(cluster.id, "password " + acknowledged.size() + " " + now.toEpochMilli());
    }

    private void alignPasswords() {
        if (!Objects.equals(passwords.get(source.id), passwords.get(target.id))) {
            declare(serving.equals(source.id) ? target.id : source.id, Objects.requireNonNull(passwords.get(serving)));
        }
    }

    private void moveListeners() {
        Operation operation = operation();
        if (operation.state() == OperationState.WAITING_FOR_OPERATOR) {
            store.change(change -> {
                UpgradeSnapshot snapshot = UpgradeStore.snapshot(change, operation);
                return UpgradeOperations.moveListeners(
                        change,
                        operation,
                        snapshot.upgrade().hasCutOver() ? UpgradeSteps.ROLLBACK : UpgradeSteps.CUTOVER,
                        new CutoverRequest(Duration.ofSeconds(10), snapshot.isCompared()),
                        "ada");
            });
        }
    }

    private void end() {
        Operation operation = operation();
        if (Operations.isCancellable(operation)) {
            store.change(change -> Operations.cancel(change, ID, "ada"));
        } else if (operation.state() == OperationState.WAITING_FOR_OPERATOR) {
            store.change(change -> UpgradeOperations.finish(change, operation, "ada"));
        }
    }

    private void checkInvariants() {
        assertThat(source.acceptsWrites && target.acceptsWrites)
                .as("both clusters accept writes")
                .isFalse();
        for (SimulatedCluster cluster : List.of(source, target)) {
            assertThat(!cluster.acceptsWrites || cluster.rows.size() == acknowledged.size())
                    .as("the writable cluster has every acknowledged write")
                    .isTrue();
        }
        if (storeIsDown) {
            return;
        }
        ClusterId stored = snapshot().upgrade().serving();
        if (!stored.equals(serving)) {
            seen.add(stored.equals(target.id) ? "cutover" : "rollback");
            assertThat(passwords.get(stored))
                    .as("the password after the listeners have moved")
                    .isEqualTo(passwords.get(serving));
            serving = stored;
        }
        ClusterPrimary listeners = primary(source.id);
        Optional<Writability> reported = Writability.ofListeners(now, listeners, id -> Optional.of(cluster(id)));
        if (!(listeners.servedBy().isPresent() ? target : source).acceptsWrites) {
            assertThat(reported.map(Writability::state))
                    .as("availability while clients cannot write")
                    .contains(Writability.State.UNWRITABLE);
        }
    }
}
