package dev.holdfast.simulation;

import dev.holdfast.failover.promotion.AgentReport.Role;
import dev.holdfast.failover.promotion.Member;
import dev.holdfast.failover.promotion.OperatorRequest;
import dev.holdfast.model.health.HealthStatus;
import dev.holdfast.model.journal.EventType;
import dev.holdfast.model.replication.FailoverPhase;
import dev.holdfast.model.replication.FailoverPolicy;
import dev.holdfast.model.replication.FailoverPolicy.Durability;
import dev.holdfast.model.replication.PrimaryRecord;
import dev.holdfast.model.replication.Synchronous;
import dev.holdfast.model.topology.NodeId;
import dev.holdfast.model.topology.RegionId;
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

/** One cluster, its controllers and everything between them, made from a seed: the same seed tells the same story. */
final class World {

    /** How long faults come. */
    static final long TROUBLE = 12_000;

    /** By when everything must be well after the last fault has ended. */
    static final long PATIENCE = 60_000;

    /** In rows, which here are positions. */
    static final long MAXIMUM_LAG = 60;

    static final int OBSERVERS = 3;

    /** How long a primary's server may take to start in its place, in milliseconds. */
    static final int START = 2000;

    /** How long an async primary may go on without a controller, in milliseconds. */
    static final int LEASE = 2000;

    /** Each node has a client that writes no more often, in milliseconds. */
    static final int WRITE_INTERVAL = 30;

    final Random random;
    final Schedule schedule = new Schedule();
    final Story story;
    final Network network;
    final Options options;
    FailoverPolicy policy;
    final List<SimulatedNode> nodes = new ArrayList<>();
    final List<Member> members = new ArrayList<>();
    final List<SimulatedController> controllers = new ArrayList<>();
    final List<SimulatedObserver> observers = new ArrayList<>();
    final SimulatedStore store;
    final FailoverInvariants invariants;
    private final Map<NodeId, SimulatedNode> byId = new HashMap<>();
    final Map<NodeId, HealthStatus> wrongVerdicts = new HashMap<>();
    private long reigns;
    final long seed;

    World(long seed, Options options, boolean tellsStory) {
        this.seed = seed;
        this.random = new Random(seed * 0x9E3779B97F4A7C15L);
        this.options = options;
        this.story = new Story(tellsStory, schedule);
        this.network = new Network(schedule, random);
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
                        Duration.ofMillis(START)),
                new FailoverPolicy.Flapping(1000, Duration.ofMinutes(1)));
        Set<NodeId> standbys = new HashSet<>();
        for (int number = 1; number <= count; number++) {
            SimulatedNode node = new SimulatedNode(this, "pg-" + number, 0.97 + 0.01 * number);
            nodes.add(node);
            byId.put(node.id, node);
            members.add(new Member(
                    node.id, new RegionId(number % 2 == 0 ? "north" : "south"), random.nextInt(3), number == 5));
            if (number > 1) {
                standbys.add(node.id);
            }
        }
        this.invariants = new FailoverInvariants(this);
        Synchronous wanted = async ? Synchronous.NONE : new Synchronous(k, standbys);
        this.store = new SimulatedStore(
                this, PrimaryRecord.initial(nodes.getFirst().id, 1, wanted, Instant.ofEpochMilli(0)));
        nodes.getFirst().startAsPrimary(wanted);
        for (SimulatedNode node : nodes) {
            node.startFollowing(nodes.getFirst());
            schedule.after(random.nextInt(40), () -> writeForever(node));
        }
        for (int number = 1; number <= 2 + random.nextInt(2); number++) {
            controllers.add(new SimulatedController(this, "controller-" + number));
        }
        for (int number = 1; number <= OBSERVERS; number++) {
            observers.add(new SimulatedObserver(this, "observer-" + number));
        }
    }

    long now() {
        return schedule.now();
    }

    boolean isDeclaredAsync() {
        return policy.durability() == Durability.ASYNC;
    }

    void declare(Durability durability) {
        declare(durability, policy.maximumLagOnFailover());
    }

    private void declare(Durability durability, long maximumLag) {
        story.tell(() -> "declared " + durability);
        policy = new FailoverPolicy(
                durability,
                policy.synchronousStandbys(),
                policy.onCrash(),
                maximumLag,
                policy.timing(),
                policy.flapping());
    }

    SimulatedNode node(NodeId id) {
        return Objects.requireNonNull(byId.get(id));
    }

    long nextReign() {
        return ++reigns;
    }

    private void writeForever(SimulatedNode node) {
        node.write();
        schedule.after(WRITE_INTERVAL + random.nextInt(20), () -> writeForever(node));
    }

    /** As the store has it, or as observers would have it whose checks are mistaken. */
    HealthStatus verdict(NodeId node) {
        return wrongVerdicts.getOrDefault(node, store.verdicts.of(node));
    }

    /** Runs faults and then the recovery from them; throws when a promise is broken. */
    void run() {
        Faults faults = new Faults(this);
        faults.begin();
        NodeRequests requests = new NodeRequests(this);
        requests.begin();
        runUntil(TROUBLE);
        faults.end();
        requests.end();
        runUntilWell();
    }

    void runUntilWell() {
        long healedAt = now();
        while (now() < healedAt + PATIENCE) {
            runUntil(now() + 500);
            if (isWell(healedAt)) {
                story.tell(() -> "all is well");
                return;
            }
        }
        throw new InvariantBroken.NotWell("not well " + PATIENCE + " ms after the last fault: " + store.record()
                + ", the last write was acknowledged at " + invariants.lastAcknowledgement + "; "
                + nodes.stream().map(SimulatedNode::report).toList());
    }

    /**
     * Nothing fails, and messages take up to {@code latency} milliseconds. Returns how often the observers came to hold the
     * primary UNHEALTHY.
     */
    int runSlowly(int latency, long duration) {
        network.latency = latency;
        int mistakes = 0;
        HealthStatus before = HealthStatus.HEALTHY;
        while (now() < duration) {
            runUntil(now() + 50);
            HealthStatus verdict = verdict(store.record().reign().primary());
            mistakes += verdict == HealthStatus.UNHEALTHY && verdict != before ? 1 : 0;
            before = verdict;
        }
        return mistakes;
    }

    /**
     * Nothing fails but the primary's server, which then recovers all the time, at a moment when a standby is away. Returns for
     * how long no write was acknowledged.
     */
    long recoverForLong(long duration) {
        runUntil(START);
        SimulatedNode primary = node(store.record().reign().primary());
        SimulatedNode away =
                nodes.stream().filter(node -> node != primary).findFirst().orElseThrow();
        away.freeze();
        schedule.after(START / 2, away::thaw);
        primary.recoversFor = duration;
        primary.crashPostgres();
        long before = invariants.lastAcknowledgement;
        while (invariants.lastAcknowledgement == before && now() < duration) {
            runUntil(now() + 10);
        }
        return now() - before;
    }

    /** Nothing fails, and an operator wants another primary while writes go on. Returns whom the cluster settles on. */
    NodeId failOverTo(NodeId target) {
        runUntilWell();
        long epoch = store.record().number().epoch();
        store.request =
                Optional.of(new OperatorRequest.Failover(epoch, "alice", Optional.of(target), false, "a drill"));
        runUntilWell();
        return store.record().reign().primary();
    }

    /**
     * Nothing fails but the primary's machine, for good. The writes of its last {@code apart} milliseconds were acknowledged by
     * standbys alone that must not be promoted. Returns for how long no write was acknowledged.
     */
    long losePrimaryAfterWritesThatOnlyTheIneligibleHave(long apart) {
        runUntilWell();
        SimulatedNode primary = node(store.record().reign().primary());
        List<SimulatedNode> standbys =
                nodes.stream().filter(node -> node != primary).toList();
        List<SimulatedNode> near = standbys.subList(0, policy.synchronousStandbys());
        members.replaceAll(member ->
                new Member(member.id(), member.region(), member.priority(), near.contains(node(member.id()))));
        standbys.stream().filter(node -> !near.contains(node)).forEach(node -> {
            network.cut(primary.name, node.name);
            network.cut(node.name, primary.name);
        });
        runUntil(now() + apart);
        primary.crashMachine();
        long before = invariants.lastAcknowledgement;
        runUntil(() -> invariants.lastAcknowledgement > before);
        return now() - before;
    }

    /**
     * Nothing fails but the primary's machine, and the only controller that is at work dies in its step of that number. Another
     * goes on {@code lease} later. Returns how many milliseconds after the death the new primary's writes were verified; empty when
     * that took no such step.
     */
    OptionalLong loseControllerInStep(int number, long lease) {
        policy = new FailoverPolicy(
                policy.durability(),
                policy.synchronousStandbys(),
                policy.onCrash(),
                policy.maximumLagOnFailover(),
                FailoverPolicy.Timing.DEFAULT,
                policy.flapping());
        runUntilWell();
        SimulatedController first = controllers.getFirst();
        controllers.stream().filter(other -> other != first).forEach(other -> other.stalledUntil = Long.MAX_VALUE);
        first.dieInStep(number, PATIENCE);
        node(store.record().reign().primary()).crashMachine();
        runUntil(() -> first.dead || hasRecovered());
        if (!first.dead) {
            return OptionalLong.empty();
        }
        long death = now();
        controllers.get(1).stalledUntil = death + lease;
        runUntil(this::hasRecovered);
        return OptionalLong.of(now() - death);
    }

    private boolean hasRecovered() {
        return store.count(EventType.FAILOVER_RECOVERING) > 0;
    }

    void runUntil(BooleanSupplier condition) {
        long end = now() + PATIENCE;
        while (!condition.getAsBoolean() && now() < end) {
            runUntil(now() + 1);
        }
    }

    /**
     * Nothing fails but the primary's network, which is cut off from everything for so many milliseconds, in a cluster that
     * declares this maximum of lag.
     */
    void cutPrimaryOff(long duration, long maximumLag) {
        declare(policy.durability(), maximumLag);
        runUntilWell();
        String primary = store.record().reign().primary().value();
        Stream<String> nodeNames = nodes.stream().map(node -> node.name);
        Stream<String> others = Stream.concat(
                controllers.stream().map(controller -> controller.name),
                observers.stream().map(observer -> observer.name));
        Stream.concat(nodeNames, others).forEach(other -> {
            network.cut(primary, other);
            network.cut(other, primary);
        });
        runUntil(now() + duration);
        network.mendAll();
        runUntilWell();
    }

    void runUntil(long end) {
        while (schedule.step(end)) {
            invariants.always();
        }
    }

    private boolean isWell(long healedAt) {
        PrimaryRecord record = store.record();
        SimulatedNode primary = node(record.reign().primary());
        return record.phase() == FailoverPhase.STEADY
                && invariants.lastAcknowledgement > Math.max(healedAt, now() - 400)
                && primary.role == Role.PRIMARY
                && primary.couldAcknowledge()
                && verdict(primary.id) == HealthStatus.HEALTHY
                && record.doubtful().isEmpty()
                && record.reign().claimed().equals(record.reign().wanted())
                && record.openLosses().isEmpty()
                && record.reign().restsOnLease() == isDeclaredAsync()
                && (isDeclaredAsync() || record.reign().claimed().standbys().size() == nodes.size() - 1)
                && nodes.stream()
                        .allMatch(node -> node == primary
                                || node.report()
                                        .upstream()
                                        .filter(primary.id::equals)
                                        .isPresent());
    }
}
