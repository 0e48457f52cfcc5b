package dev.holdfast.simulation;

import dev.holdfast.failover.promotion.FailoverDecision;
import dev.holdfast.failover.promotion.OperatorRequest;
import dev.holdfast.model.journal.EventType;
import dev.holdfast.model.replication.PrimaryRecord;
import java.time.Instant;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;

/** The store: one record, changed by compare-and-set, and what observers have said. It has a place in the network. */
final class SimulatedStore {

    static final String NAME = "store";

    private final World world;
    final Verdicts verdicts;
    private PrimaryRecord record;
    private final Map<EventType, Integer> events = new EnumMap<>(EventType.class);
    boolean away;

    /** By how much its clock is wrong, in milliseconds. */
    long clockError;

    Optional<OperatorRequest> request = Optional.empty();

    SimulatedStore(World world, PrimaryRecord record) {
        this.world = world;
        this.record = record;
        this.verdicts = new Verdicts(world.story, this::clock);
    }

    Instant clock() {
        return Instant.ofEpochMilli(world.now() + clockError);
    }

    /** Whether what is said to it arrives. */
    boolean hears(String name) {
        return !away && world.network.reaches(name, NAME);
    }

    /** Whether its answers arrive too. */
    boolean answers(String name) {
        return hears(name) && world.network.reaches(NAME, name);
    }

    /** How many events of the type were journaled. */
    int count(EventType type) {
        return events.getOrDefault(type, 0);
    }

    PrimaryRecord record() {
        return record;
    }

    /** Whether the decision's record is in the store now. */
    boolean put(String controller, FailoverDecision decision) {
        if (!hears(controller) || !record.number().equals(decision.before().number())) {
            return false;
        }
        PrimaryRecord before = record;
        record = decision.record();
        decision.events()
                .forEach(event ->
                        world.story.tell(() -> controller + " decides: " + event.text() + " " + event.evidence()));
        decision.events().forEach(world.invariants::told);
        world.story.tell(() -> "the store holds " + record);
        decision.events().forEach(event -> events.merge(event.type(), 1, Integer::sum));
        decision.taken()
                .forEach(edge -> world.invariants.edges.add(edge.from() + " to " + edge.to() + ": " + edge.reason()));
        world.invariants.stored(before, record);
        return true;
    }
}
