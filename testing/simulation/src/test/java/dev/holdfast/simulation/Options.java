package dev.holdfast.simulation;

import dev.holdfast.failover.promotion.Rules;
import dev.holdfast.model.replication.FailoverPolicy.Durability;
import dev.holdfast.model.replication.OrderNumber;
import java.util.Optional;

/**
 * What a run is made with. Only tests that break something on purpose change it.
 *
 * @param check how agents treat the number of an order
 * @param durability as declared in the beginning; by chance when empty
 * @param changesDurability whether it is declared anew now and then, and agents die while their servers live
 */
record Options(Rules rules, Check check, Optional<Durability> durability, boolean changesDurability) {

    static final Options SOUND = new Options(Rules.SOUND, Check.EPOCH_AND_STEP);

    static final Options ASYNC = new Options(Rules.SOUND, Check.EPOCH_AND_STEP, Optional.of(Durability.ASYNC), false);

    static final Options CHANGING = new Options(Rules.SOUND, Check.EPOCH_AND_STEP, Optional.empty(), true);

    /** Quorum in most worlds, and as it was declared for good. */
    Options(Rules rules, Check check) {
        this(rules, check, Optional.empty(), false);
    }

    enum Check {
        EPOCH_AND_STEP,
        /** An older order of the same epoch is carried out. */
        EPOCH_ONLY,
        NOTHING
    }

    /** Whether the agent refuses the order. */
    boolean agentsCheck(OrderNumber number, OrderNumber accepted) {
        return switch (check) {
            case EPOCH_AND_STEP -> number.compareTo(accepted) < 0;
            case EPOCH_ONLY -> number.epoch() < accepted.epoch();
            case NOTHING -> false;
        };
    }
}
