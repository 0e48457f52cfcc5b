package dev.holdfast.simulation;

import dev.holdfast.failover.promotion.FailoverDecider;
import dev.holdfast.failover.promotion.FailoverDecision;
import dev.holdfast.failover.promotion.model.AgentReport;
import dev.holdfast.failover.promotion.model.FailoverSnapshot;
import dev.holdfast.failover.promotion.model.FailoverSnapshot.WriteVerification;
import dev.holdfast.failover.promotion.model.NodeCommand;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.replication.PrimaryRecord;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A simulated failover-service replica that uses the production decider. Between any two steps it may stall, or crash
 * and restart without its in-memory state.
 */
final class SimulatedController {

    private static final int INTERVAL = 120;
    private static final int NEVER = 0;

    /** The time from one poll to the response to the next poll, as in the real service. */
    private static final long RESPONSE_DEADLINE = INTERVAL + AgentReport.Freshness.MAX_RESPONSE_TIME.toMillis();

    private record ReceivedReport(AgentReport report, long requestedAt) {}

    final String name;
    private final SimulationWorld world;
    private final FailoverDecider decider;
    private final Map<NodeId, ReceivedReport> receivedReports = new HashMap<>();
    private Optional<WriteVerification> verification = Optional.empty();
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

    private void crash() {
        world.trace.log(() -> name + " crashes for " + downtime + " ms");
        incarnation++;
        crashed = true;
        receivedReports.clear();
        verification = Optional.empty();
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
        AgentReport report = node.report();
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

    private void clearRequest(FailoverSnapshot snapshot) {
        if (snapshot.request().isPresent() && world.store.request.equals(snapshot.request())) {
            world.store.request = Optional.empty();
        }
    }

    private FailoverSnapshot snapshot(PrimaryRecord record) {
        Map<NodeId, AgentReport> reports = new HashMap<>();
        receivedReports.forEach((node, received) -> {
            long age = world.now() - received.requestedAt();
            reports.put(
                    node,
                    received.report().with(new AgentReport.Freshness(Duration.ofMillis(age), age > RESPONSE_DEADLINE)));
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
                false,
                Optional.empty());
    }

    private void send(List<NodeCommand> commands) {
        commands.forEach(command -> step(0, () -> send(command)));
    }

    private void send(NodeCommand command) {
        if (command instanceof NodeCommand.Verify) {
            verify(command);
            return;
        }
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
