package dev.holdfast.simulation;

import dev.holdfast.failover.promotion.model.Member;
import dev.holdfast.failover.promotion.model.OperatorRequest;
import dev.holdfast.model.health.HealthStatus;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.id.RegionId;
import dev.holdfast.model.id.ZoneId;
import dev.holdfast.model.journal.EventType;
import dev.holdfast.model.policy.FailoverPolicy;
import dev.holdfast.model.policy.FailoverPolicy.Durability;
import dev.holdfast.model.replication.FailoverPhase;
import dev.holdfast.model.replication.PrimaryRecord;
import dev.holdfast.model.replication.ServerRole;
import dev.holdfast.model.replication.SyncQuorum;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Random;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/** One simulated cluster with its controllers, observers, store and network. A run is fully determined by its seed. */
final class SimulationWorld {

    /** How long faults are injected, in milliseconds. */
    static final long FAULT_PERIOD = 12_000;

    /** The time within which the cluster must be healthy after the last fault, in milliseconds. */
    static final long RECOVERY_TIMEOUT = 60_000;

    /** In rows, which serve as WAL positions in the simulation. */
    static final long MAXIMUM_LAG = 60;

    static final int OBSERVERS = 3;

    /** How long a primary may take to restart in place, in milliseconds. */
    static final int START_TIMEOUT = 2000;

    /** How long an async primary may run without a controller, in milliseconds. */
    static final int LEASE = 2000;

    /** The minimum time between writes by each node's client, in milliseconds. */
    static final int WRITE_INTERVAL = 30;

    final Random random;
    final EventScheduler scheduler = new EventScheduler();
    final EventTrace trace;
    final SimulatedNetwork network;
    final SimulationOptions options;
    FailoverPolicy policy;
    final List<SimulatedNode> nodes = new ArrayList<>();
    final List<Member> members = new ArrayList<>();
    final List<SimulatedController> controllers = new ArrayList<>();
    final List<SimulatedObserver> observers = new ArrayList<>();
    final SimulatedStore store;
    final FailoverInvariants invariants;
    final SimulatedOperator operator;
    private final Map<NodeId, SimulatedNode> byId = new HashMap<>();
    final Map<NodeId, HealthStatus> falseVerdicts = new HashMap<>();
    private long lastGeneration;
    final long seed;

    /** Whether the cluster has a failover slot, which influences the choice of a candidate. */
    boolean hasFailoverSlot;

    SimulationWorld(long seed, SimulationOptions options, boolean traced) {
        this.seed = seed;
        this.random = new Random(seed * 0x9E3779B97F4A7C15L);
        this.options = options;
        this.trace = new EventTrace(traced, scheduler);
        this.network = new SimulatedNetwork(scheduler, random);
        int count = 3 + random.nextInt(3);
        boolean async = options.durability().map(Durability.ASYNC::equals).orElseGet(() -> random.nextInt(10) == 0);
        int k = count > 3 && random.nextInt(3) == 0 ? 2 : 1;
        this.policy = new FailoverPolicy(
                async ? Durability.ASYNC : Durability.QUORUM,
                k,
                random.nextBoolean() ? FailoverPolicy.OnCrash.FAIL_OVER : FailoverPolicy.OnCrash.RESTART,
                MAXIMUM_LAG,
                new FailoverPolicy.Timing(
                        Duration.ofMillis(600),
                        Duration.ofMillis(1500),
                        Duration.ofMillis(1500),
                        Duration.ofMillis(3000),
                        Duration.ofMillis(5000),
                        Duration.ofMillis(LEASE),
                        Duration.ofMillis(200),
                        Duration.ofMillis(START_TIMEOUT)),
                new FailoverPolicy.Flapping(1000, Duration.ofMinutes(1)),
                List.of(),
                FailoverPolicy.Verification.NONE,
                FailoverPolicy.OnStandbyLoss.WAIT,
                FailoverPolicy.FailureDomain.NODE);
        Set<NodeId> standbys = new HashSet<>();
        for (int number = 1; number <= count; number++) {
            SimulatedNode node = new SimulatedNode(this, "pg-" + number, 0.97 + 0.01 * number);
            nodes.add(node);
            byId.put(node.id, node);
            members.add(new Member(
                    node.id,
                    new RegionId(number % 2 == 0 ? "north" : "south"),
                    new ZoneId("a"),
                    random.nextInt(3),
                    number == 5));
            if (number > 1) {
                standbys.add(node.id);
            }
        }
        this.invariants = new FailoverInvariants(this);
        this.operator = new SimulatedOperator(this);
        SyncQuorum desired = async ? SyncQuorum.NONE : new SyncQuorum(k, standbys);
        this.store = new SimulatedStore(
                this, PrimaryRecord.initial(nodes.getFirst().id, 1, desired, Instant.ofEpochMilli(0)));
        nodes.getFirst().startAsPrimary(desired);
        for (SimulatedNode node : nodes) {
            node.startFollowing(nodes.getFirst());
            scheduler.after(random.nextInt(40), () -> writePeriodically(node));
        }
        for (int number = 1; number <= 2 + random.nextInt(2); number++) {
            controllers.add(new SimulatedController(this, "controller-" + number));
        }
        for (int number = 1; number <= OBSERVERS; number++) {
            observers.add(new SimulatedObserver(this, "observer-" + number));
        }
    }

    long now() {
        return scheduler.now();
    }

    boolean isDeclaredAsync() {
        return policy.durability() == Durability.ASYNC;
    }

    void declare(Durability durability) {
        declare(durability, policy.maximumLagOnFailover());
    }

    private void declare(Durability durability, long maximumLag) {
        trace.log(() -> "declared " + durability);
        policy = new FailoverPolicy(
                durability,
                policy.synchronousStandbys(),
                policy.onCrash(),
                maximumLag,
                policy.timing(),
                policy.flapping(),
                List.of(),
                FailoverPolicy.Verification.NONE,
                FailoverPolicy.OnStandbyLoss.WAIT,
                FailoverPolicy.FailureDomain.NODE);
    }

    SimulatedNode node(NodeId id) {
        return Objects.requireNonNull(byId.get(id));
    }

    long nextGeneration() {
        return ++lastGeneration;
    }

    private void writePeriodically(SimulatedNode node) {
        node.write();
        scheduler.after(WRITE_INTERVAL + random.nextInt(20), () -> writePeriodically(node));
    }

    /** Returns the stored verdict, or an injected false verdict. */
    HealthStatus verdict(NodeId node) {
        return falseVerdicts.getOrDefault(node, store.verdicts.of(node));
    }

    /** Injects faults and then waits for recovery. Throws if an invariant is violated. */
    void run() {
        hasFailoverSlot = seed % 4 == 3;
        FaultInjector faultInjector = new FaultInjector(this);
        faultInjector.start();
        MaintenanceRequestGenerator generator = new MaintenanceRequestGenerator(this);
        generator.start();
        operator.start();
        runUntil(FAULT_PERIOD);
        faultInjector.stop();
        generator.stop();
        operator.stop();
        runUntilHealthy();
    }

    void runUntilHealthy() {
        long healedAt = now();
        while (now() < healedAt + RECOVERY_TIMEOUT) {
            runUntil(now() + 500);
            if (isHealthy(healedAt)) {
                trace.log(() -> "the cluster is healthy");
                return;
            }
            if (operator.mustChoosePrimary() && now() > healedAt + 2 * FAULT_PERIOD) {
                return;
            }
        }
        throw new InvariantViolation.LivenessViolation("not healthy " + RECOVERY_TIMEOUT + " ms after the last fault: "
                + store.record() + ", the last write was acknowledged at " + invariants.lastAcknowledgmentAt + "; "
                + nodes.stream().map(SimulatedNode::report).toList());
    }

    /**
     * Runs without faults and with a message latency of up to {@code latency} milliseconds. Returns how often the
     * primary's verdict became UNHEALTHY.
     */
    int runWithLatency(int latency, long duration) {
        network.latency = latency;
        int unhealthyCount = 0;
        HealthStatus before = HealthStatus.HEALTHY;
        while (now() < duration) {
            runUntil(now() + 50);
            HealthStatus verdict = verdict(store.record().primaryState().primary());
            unhealthyCount += verdict == HealthStatus.UNHEALTHY && verdict != before ? 1 : 0;
            before = verdict;
        }
        return unhealthyCount;
    }

    /**
     * Crashes the primary's server while a standby is frozen, and keeps the server in recovery for the whole duration.
     * Returns how long no write was acknowledged.
     */
    long runLongCrashRecovery(long duration) {
        runUntil(START_TIMEOUT);
        SimulatedNode primary = node(store.record().primaryState().primary());
        SimulatedNode frozenStandby =
                nodes.stream().filter(node -> node != primary).findFirst().orElseThrow();
        frozenStandby.freeze();
        scheduler.after(START_TIMEOUT / 2, frozenStandby::thaw);
        primary.recoveryDelay = duration;
        primary.crashPostgres();
        long before = invariants.lastAcknowledgmentAt;
        while (invariants.lastAcknowledgmentAt == before && now() < duration) {
            runUntil(now() + 10);
        }
        return now() - before;
    }

    /** Requests a failover to {@code target} while writes continue, without faults. Returns the resulting primary. */
    NodeId failOverTo(NodeId target) {
        runUntilHealthy();
        long epoch = store.record().fencingToken().epoch();
        store.request =
                Optional.of(new OperatorRequest.Failover(epoch, "alice", Optional.of(target), false, "a drill"));
        runUntilHealthy();
        return store.record().primaryState().primary();
    }

    /**
     * Crashes the primary's machine permanently, after only ineligible standbys have acknowledged writes for
     * {@code partitionMillis}. Returns how long no write was acknowledged.
     */
    long crashPrimaryWithOnlyIneligibleStandbysCurrent(long partitionMillis) {
        runUntilHealthy();
        SimulatedNode primary = node(store.record().primaryState().primary());
        List<SimulatedNode> standbys =
                nodes.stream().filter(node -> node != primary).toList();
        List<SimulatedNode> ineligible = standbys.subList(0, policy.synchronousStandbys());
        members.replaceAll(member -> new Member(
                member.id(),
                member.region(),
                member.zone(),
                member.priority(),
                ineligible.contains(node(member.id()))));
        standbys.stream().filter(node -> !ineligible.contains(node)).forEach(node -> {
            network.cut(primary.name, node.name);
            network.cut(node.name, primary.name);
        });
        runUntil(now() + partitionMillis);
        primary.crashMachine();
        long before = invariants.lastAcknowledgmentAt;
        runUntil(() -> invariants.lastAcknowledgmentAt > before);
        return now() - before;
    }

    /**
     * Crashes the primary's machine, and crashes the only active controller in the given step. Another controller takes
     * over after {@code lease}. Returns the milliseconds from the controller crash until writes on the new primary were
     * verified; empty if the failover needed fewer steps.
     */
    OptionalLong crashControllerInStep(int number, long lease) {
        policy = new FailoverPolicy(
                policy.durability(),
                policy.synchronousStandbys(),
                policy.onCrash(),
                policy.maximumLagOnFailover(),
                FailoverPolicy.Timing.DEFAULT,
                policy.flapping(),
                List.of(),
                FailoverPolicy.Verification.NONE,
                FailoverPolicy.OnStandbyLoss.WAIT,
                FailoverPolicy.FailureDomain.NODE);
        runUntilHealthy();
        SimulatedController first = controllers.getFirst();
        controllers.stream().filter(other -> other != first).forEach(other -> other.stalledUntil = Long.MAX_VALUE);
        first.crashInStep(number, RECOVERY_TIMEOUT);
        node(store.record().primaryState().primary()).crashMachine();
        runUntil(() -> first.crashed || hasRecovered());
        if (!first.crashed) {
            return OptionalLong.empty();
        }
        long crashedAt = now();
        controllers.get(1).stalledUntil = crashedAt + lease;
        runUntil(this::hasRecovered);
        return OptionalLong.of(now() - crashedAt);
    }

    private boolean hasRecovered() {
        return store.count(EventType.FAILOVER_RECOVERING) > 0;
    }

    void runUntil(BooleanSupplier condition) {
        long end = now() + RECOVERY_TIMEOUT;
        while (!condition.getAsBoolean() && now() < end) {
            runUntil(now() + 1);
        }
    }

    /** Declares the maximum lag, then partitions the primary from all peers for {@code duration} milliseconds. */
    void partitionPrimary(long duration, long maximumLag) {
        declare(policy.durability(), maximumLag);
        runUntilHealthy();
        String primary = store.record().primaryState().primary().value();
        Stream<String> nodeNames = nodes.stream().map(node -> node.name);
        Stream<String> others = Stream.concat(
                controllers.stream().map(controller -> controller.name),
                observers.stream().map(observer -> observer.name));
        Stream.concat(nodeNames, others).forEach(other -> {
            network.cut(primary, other);
            network.cut(other, primary);
        });
        runUntil(now() + duration);
        network.healAll();
        runUntilHealthy();
    }

    void runUntil(long end) {
        while (scheduler.step(end)) {
            invariants.checkAfterEvent();
        }
    }

    private boolean isHealthy(long healedAt) {
        PrimaryRecord record = store.record();
        SimulatedNode primary = node(record.primaryState().primary());
        return record.phase() == FailoverPhase.STEADY
                && !operator.isRestoring()
                && invariants.lastAcknowledgmentAt > Math.max(healedAt, now() - 400)
                && primary.role == ServerRole.PRIMARY
                && primary.couldAcknowledge()
                && verdict(primary.id) == HealthStatus.HEALTHY
                && record.pendingReinit().isEmpty()
                && record.primaryState()
                        .guaranteed()
                        .equals(record.primaryState().desired())
                && record.pendingDataLossChecks().isEmpty()
                && record.primaryState().reliesOnLease() == isDeclaredAsync()
                && (isDeclaredAsync()
                        || record.primaryState()
                                        .guaranteedAndPotentialStandbys()
                                        .size()
                                == nodes.size() - 1)
                && nodes.stream()
                        .allMatch(node -> node == primary
                                || node.report()
                                        .upstream()
                                        .filter(primary.id::equals)
                                        .isPresent());
    }
}
