package dev.holdfast.simulation;

import dev.holdfast.failover.promotion.FailoverDecision;
import dev.holdfast.failover.promotion.model.FailoverEvent;
import dev.holdfast.failover.promotion.model.OperatorRequest;
import dev.holdfast.model.journal.EventType;
import dev.holdfast.model.replication.PrimaryRecord;
import dev.holdfast.model.replication.Rejection;
import java.time.Instant;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A simulated store: one record that is updated by compare-and-set, and the observers' opinions. It is an endpoint of
 * the simulated network.
 */
final class SimulatedStore {

    static final String NAME = "store";

    /** Stands for an import, which is the only change that has no decision. */
    static final EventType IMPORT = EventType.UNKNOWN;

    private final SimulationWorld world;
    final SimulatedVerdicts verdicts;
    private PrimaryRecord record;
    private final Map<EventType, Integer> events = new EnumMap<>(EventType.class);
    boolean unavailable;

    /** The offset of the store's clock, in milliseconds. */
    long clockSkew;

    Optional<OperatorRequest> request = Optional.empty();

    SimulatedStore(SimulationWorld world, PrimaryRecord record) {
        this.world = world;
        this.record = record;
        this.verdicts = new SimulatedVerdicts(world.trace, this::clock);
    }

    Instant clock() {
        return Instant.ofEpochMilli(world.now() + clockSkew);
    }

    /** Returns whether requests from {@code name} reach the store. */
    boolean canReceiveFrom(String name) {
        return !unavailable && world.network.canReach(name, NAME);
    }

    /** Returns whether requests from {@code name} reach the store and the responses arrive. */
    boolean canRespondTo(String name) {
        return canReceiveFrom(name) && world.network.canReach(NAME, name);
    }

    /** Returns the number of recorded events of this type. */
    int count(EventType type) {
        return events.getOrDefault(type, 0);
    }

    PrimaryRecord record() {
        return record;
    }

    boolean isBlockedBy(Rejection.Code code) {
        return record.blocked().filter(rejection -> rejection.code() == code).isPresent();
    }

    /** Replaces the store with one that has only the imported record. */
    void replaceWith(PrimaryRecord imported) {
        record = mutated(List.of(IMPORT), imported);
        request = Optional.empty();
        world.invariants.onImported(record);
    }

    private PrimaryRecord mutated(List<EventType> types, PrimaryRecord next) {
        return world.options
                .mutation()
                .map(defect -> defect.apply(types, record, next))
                .orElse(next);
    }

    /** Stores the decision's record by compare-and-set, and returns whether that succeeded. */
    boolean put(String controller, FailoverDecision decision) {
        if (!canReceiveFrom(controller)
                || !record.fencingToken().equals(decision.before().fencingToken())) {
            return false;
        }
        PrimaryRecord before = record;
        record = mutated(decision.events().stream().map(FailoverEvent::type).toList(), decision.record());
        decision.events()
                .forEach(event ->
                        world.trace.log(() -> controller + " decides: " + event.message() + " " + event.evidence()));
        decision.events().forEach(world.invariants::onEvent);
        world.trace.log(() -> "stored " + record);
        decision.events().forEach(event -> events.merge(event.type(), 1, Integer::sum));
        decision.transitions()
                .forEach(transition -> world.invariants.transitions.add(
                        transition.from() + " to " + transition.to() + ": " + transition.reason()));
        world.invariants.onStored(before, record);
        return true;
    }
}
