package dev.holdfast.simulation;

import dev.holdfast.failover.promotion.AgentReport;
import dev.holdfast.failover.promotion.FailoverDecider;
import dev.holdfast.failover.promotion.FailoverDecision;
import dev.holdfast.failover.promotion.FailoverSnapshot;
import dev.holdfast.failover.promotion.FailoverSnapshot.Verification;
import dev.holdfast.failover.promotion.Order;
import dev.holdfast.model.replication.PrimaryRecord;
import dev.holdfast.model.topology.NodeId;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A replica of failover-service around the decider of production. It may stall between any two of its steps, or die there and
 * come back knowing nothing.
 */
final class SimulatedController {

    private static final int INTERVAL = 120;
    private static final int NEVER = 0;

    /** As the real one has it, from one question to the next one's answer. */
    private static final long ANSWER_DUE = INTERVAL + AgentReport.Hearing.ANSWER_TAKES.toMillis();

    private record Heard(AgentReport report, long askedAt) {}

    final String name;
    private final World world;
    private final FailoverDecider decider;
    private final Map<NodeId, Heard> heard = new HashMap<>();
    private Optional<Verification> verification = Optional.empty();
    long stalledUntil;
    private long life;
    private int stepsToLive = NEVER;
    private long deathLasts;
    boolean dead;

    SimulatedController(World world, String name) {
        this.world = world;
        this.name = name;
        this.decider = new FailoverDecider(world.options.rules());
        begin(world.random.nextInt(INTERVAL));
    }

    private void begin(long delay) {
        long mine = life;
        world.schedule.after(delay, () -> tick(mine));
    }

    private void tick(long mine) {
        if (mine != life) {
            return;
        }
        dead = false;
        if (world.now() >= stalledUntil) {
            poll();
            decide();
        }
        begin(INTERVAL + world.random.nextInt(20));
    }

    /** It dies in one of its next steps: before or after it has stored a decision, or between two orders. */
    void dieInStep(int number, long lasts) {
        stepsToLive = number;
        deathLasts = lasts;
    }

    void liveOn() {
        stepsToLive = NEVER;
    }

    private void die() {
        world.story.tell(() -> name + " dies for " + deathLasts + " ms");
        life++;
        dead = true;
        heard.clear();
        verification = Optional.empty();
        begin(deathLasts);
    }

    /** Does the work, later when the controller stalls: it goes on from where it was, knowing nothing of it. */
    private void step(long delay, Runnable work) {
        long mine = life;
        world.schedule.after(delay, () -> {
            if (mine != life) {
                return;
            }
            if (stepsToLive != NEVER && --stepsToLive == NEVER) {
                die();
            } else if (world.now() < stalledUntil) {
                step(stalledUntil - world.now(), work);
            } else {
                work.run();
            }
        });
    }

    private void poll() {
        for (SimulatedNode node : world.nodes) {
            long askedAt = world.now();
            long mine = life;
            world.network.send(name, node.name, () -> node.atAgent(() -> answer(node, askedAt, mine)));
        }
    }

    private void answer(SimulatedNode node, long askedAt, long asker) {
        AgentReport report = node.report();
        world.network.send(node.name, name, () -> {
            Heard before = heard.get(node.id);
            if (asker == life && (before == null || before.askedAt() <= askedAt)) {
                heard.put(node.id, new Heard(report, askedAt));
            }
        });
    }

    private void decide() {
        if (!world.store.answers(name)) {
            return;
        }
        FailoverSnapshot snapshot = snapshot(world.store.record());
        FailoverDecision decision = decider.decide(snapshot);
        if (!decision.changes()) {
            clearRequest(snapshot);
            give(decision.orders());
            return;
        }
        step(1 + world.random.nextInt(4), () -> {
            if (world.store.put(name, decision)) {
                clearRequest(snapshot);
                // Whoever doesn't hear that it is stored gives no orders.
                if (world.store.answers(name)) {
                    step(world.random.nextInt(2), () -> give(decision.orders()));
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
        heard.forEach((node, told) -> {
            long age = world.now() - told.askedAt();
            reports.put(node, told.report().with(new AgentReport.Hearing(Duration.ofMillis(age), age > ANSWER_DUE)));
        });
        return new FailoverSnapshot(
                world.store.clock(),
                world.policy,
                record,
                world.members,
                reports,
                world.verdict(record.reign().primary()),
                false,
                verification,
                world.store.request);
    }

    private void give(List<Order> orders) {
        orders.forEach(order -> step(0, () -> give(order)));
    }

    private void give(Order order) {
        if (order instanceof Order.Verify) {
            verify(order);
            return;
        }
        SimulatedNode node = world.node(order.node());
        long askedAt = world.now();
        long mine = life;
        world.network.send(
                name,
                node.name,
                () -> node.atAgent(() -> {
                    node.obey(order);
                    answer(node, askedAt, mine);
                }));
    }

    private void verify(Order order) {
        SimulatedNode node = world.node(order.node());
        long mine = life;
        world.network.send(name, node.name, () -> {
            boolean writes =
                    !node.frozen && node.couldAcknowledge() && world.now() - world.invariants.lastAcknowledgement < 300;
            world.network.send(node.name, name, () -> {
                if (mine == life) {
                    verification = Optional.of(
                            new Verification(order.number().epoch(), writes, writes ? "read back" : "not written"));
                }
            });
        });
    }
}
