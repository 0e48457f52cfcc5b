package dev.holdfast.simulation;

import dev.holdfast.failover.promotion.FailoverDecider;
import dev.holdfast.failover.promotion.FailoverDecision;
import dev.holdfast.failover.promotion.model.FailoverSnapshot;
import dev.holdfast.failover.promotion.model.FailoverSnapshot.PoolerPauseResult;
import dev.holdfast.failover.promotion.model.FailoverSnapshot.WriteVerification;
import dev.holdfast.failover.promotion.model.NodeCommand;
import dev.holdfast.failover.promotion.model.NodeObservation;
import dev.holdfast.failover.promotion.model.OperatorRequest;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.replication.PrimaryRecord;
import dev.holdfast.model.replication.Rejection;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * A simulated failover-service replica that uses the production decider. Between any two steps it may stall, or crash
 * and restart without its in-memory state.
 */
final class SimulatedController {

    private static final int INTERVAL = 120;
    private static final int NEVER = 0;

    /** The time from one poll to the response to the next poll, as in the real service. */
    private static final long RESPONSE_DEADLINE = INTERVAL + NodeObservation.Freshness.MIN_RESPONSE_TIMEOUT.toMillis();

    private record ReceivedReport(NodeObservation report, long requestedAt) {}

    final String name;
    private final SimulationWorld world;
    private final FailoverDecider decider;
    private final Map<NodeId, ReceivedReport> receivedReports = new HashMap<>();
    private Optional<WriteVerification> verification = Optional.empty();
    private long pausingEpoch;
    private Optional<PoolerPauseResult> poolerPause = Optional.empty();
    long stalledUntil;
    private long incarnation;
    private int stepsUntilCrash = NEVER;
    private long downtime;
    boolean crashed;

    SimulatedController(SimulationWorld world, String name) {
        this.world = world;
        this.name = name;
        this.decider = new FailoverDecider(world.options.rules());
        scheduleTick(world.random.nextInt(INTERVAL));
    }

    private void scheduleTick(long delay) {
        long expectedIncarnation = incarnation;
        world.scheduler.after(delay, () -> tick(expectedIncarnation));
    }

    private void tick(long expectedIncarnation) {
        if (expectedIncarnation != incarnation) {
            return;
        }
        crashed = false;
        if (world.now() >= stalledUntil) {
            poll();
            decide();
            if (world.options.withOperator() && world.store.canRespondTo(name)) {
                world.operator.runOn(this);
            }
        }
        scheduleTick(INTERVAL + world.random.nextInt(20));
    }

    /** Schedules a crash in one of the next steps: before or after storing a decision, or between two commands. */
    void crashInStep(int number, long duration) {
        stepsUntilCrash = number;
        downtime = duration;
    }

    void cancelCrash() {
        stepsUntilCrash = NEVER;
    }

    void crashFor(long duration) {
        downtime = duration;
        crash();
    }

    private void crash() {
        world.trace.log(() -> name + " crashes for " + downtime + " ms");
        incarnation++;
        crashed = true;
        receivedReports.clear();
        verification = Optional.empty();
        pausingEpoch = 0;
        poolerPause = Optional.empty();
        scheduleTick(downtime);
    }

    /** Runs the work after any stall. The controller then continues without noticing the stall. */
    private void step(long delay, Runnable work) {
        long expectedIncarnation = incarnation;
        world.scheduler.after(delay, () -> {
            if (expectedIncarnation != incarnation) {
                return;
            }
            if (stepsUntilCrash != NEVER && --stepsUntilCrash == NEVER) {
                crash();
            } else if (world.now() < stalledUntil) {
                step(stalledUntil - world.now(), work);
            } else {
                work.run();
            }
        });
    }

    private void poll() {
        for (SimulatedNode node : world.nodes) {
            long requestedAt = world.now();
            long expectedIncarnation = incarnation;
            world.network.send(
                    name, node.name, () -> node.runOnAgent(() -> sendReport(node, requestedAt, expectedIncarnation)));
        }
    }

    private void sendReport(SimulatedNode node, long requestedAt, long expectedIncarnation) {
        NodeObservation report = node.report();
        world.network.send(node.name, name, () -> {
            ReceivedReport before = receivedReports.get(node.id);
            if (expectedIncarnation == incarnation && (before == null || before.requestedAt() <= requestedAt)) {
                receivedReports.put(node.id, new ReceivedReport(report, requestedAt));
            }
        });
    }

    private void decide() {
        if (!world.store.canRespondTo(name)) {
            return;
        }
        FailoverSnapshot snapshot = snapshot(world.store.record());
        FailoverDecision decision = decider.decide(snapshot);
        if (!decision.hasChanges()) {
            clearRequest(snapshot);
            send(decision.commands());
            return;
        }
        step(1 + world.random.nextInt(4), () -> {
            if (world.store.put(name, decision)) {
                clearRequest(snapshot);
                // A controller that does not receive the commit confirmation sends no commands.
                if (world.store.canRespondTo(name)) {
                    step(world.random.nextInt(2), () -> send(decision.commands()));
                }
            }
        });
    }

    /** Runs the work as one step, if the store can be reached then. */
    void inTransaction(Runnable work) {
        step(1 + world.random.nextInt(4), () -> {
            if (world.store.canReceiveFrom(name)) {
                work.run();
            }
        });
    }

    /** Stores the decision on a request, or returns its rejection. Call it in a transaction. */
    Optional<Rejection> submit(OperatorRequest request) {
        FailoverDecision decision = decider.decide(
                snapshot(world.store.record()).withReports(freshReports()).withRequest(Optional.of(request)));
        if (decision.rejection().isEmpty()) {
            world.store.put(name, decision);
        }
        return decision.rejection();
    }

    /** Returns the reports of the agents that would respond to a query. */
    Map<NodeId, NodeObservation> freshReports() {
        Map<NodeId, NodeObservation> reports =
                new HashMap<>(snapshot(world.store.record()).reports());
        reports.values()
                .removeIf(report -> report.age().compareTo(world.policy.timing().freshness()) > 0);
        return reports;
    }

    /** Runs a command on the node's agent. If the response is that it is done, runs {@code onDone} in a transaction. */
    void call(SimulatedNode node, BooleanSupplier command, Runnable onDone) {
        long expectedIncarnation = incarnation;
        step(
                0,
                () -> world.network.send(
                        name,
                        node.name,
                        () -> node.runOnAgent(() -> {
                            if (command.getAsBoolean()) {
                                world.network.send(node.name, name, () -> {
                                    if (expectedIncarnation == incarnation) {
                                        inTransaction(onDone);
                                    }
                                });
                            }
                        })));
    }

    private void clearRequest(FailoverSnapshot snapshot) {
        if (snapshot.request().isPresent() && world.store.request.equals(snapshot.request())) {
            world.store.request = Optional.empty();
        }
    }

    private FailoverSnapshot snapshot(PrimaryRecord record) {
        Map<NodeId, NodeObservation> reports = new HashMap<>();
        receivedReports.forEach((node, received) -> {
            long age = world.now() - received.requestedAt();
            reports.put(
                    node,
                    received.report()
                            .with(new NodeObservation.Freshness(Duration.ofMillis(age), age > RESPONSE_DEADLINE)));
        });
        return new FailoverSnapshot(
                world.store.clock(),
                world.policy,
                record,
                world.members,
                reports,
                world.verdict(record.primaryState().primary()),
                false,
                verification,
                world.store.request,
                Map.of(),
                Optional.empty(),
                true,
                Optional.empty(),
                List.of(),
                world.options.withOperator(),
                poolerPause);
    }

    void send(List<NodeCommand> commands) {
        commands.forEach(command -> step(0, () -> send(command)));
    }

    private void send(NodeCommand command) {
        if (command instanceof NodeCommand.Verify) {
            verify(command);
            return;
        }
        if (command instanceof NodeCommand.PausePoolers) {
            pausePoolers(command.fencingToken().epoch());
            return;
        }
        world.invariants.onSent(command);
        SimulatedNode node = world.node(command.node());
        long requestedAt = world.now();
        long expectedIncarnation = incarnation;
        world.network.send(
                name,
                node.name,
                () -> node.runOnAgent(() -> {
                    node.execute(command);
                    sendReport(node, requestedAt, expectedIncarnation);
                }));
    }

    /** The pause takes a part of the fence timeout, and may fail. Its result is lost if the controller crashes. */
    private void pausePoolers(long epoch) {
        if (pausingEpoch != epoch) {
            pausingEpoch = epoch;
            step(world.random.nextInt(500), () -> {
                boolean confirmed = world.random.nextInt(4) > 0;
                poolerPause = Optional.of(new PoolerPauseResult(epoch, confirmed, confirmed ? "paused" : "not paused"));
                world.invariants.onPoolerPauseEnded(epoch, confirmed);
            });
        }
    }

    private void verify(NodeCommand command) {
        SimulatedNode node = world.node(command.node());
        long expectedIncarnation = incarnation;
        world.network.send(name, node.name, () -> {
            boolean writes = !node.frozen
                    && node.couldAcknowledge()
                    && world.now() - world.invariants.lastAcknowledgmentAt < 300;
            world.network.send(node.name, name, () -> {
                if (expectedIncarnation == incarnation) {
                    verification = Optional.of(new WriteVerification(
                            command.fencingToken().epoch(), writes, writes ? "read back" : "not written"));
                }
            });
        });
    }
}
