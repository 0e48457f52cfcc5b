package dev.holdfast.simulation;

import dev.holdfast.failover.promotion.safety.FailoverSafetyRules;
import dev.holdfast.model.policy.FailoverPolicy.Durability;
import dev.holdfast.model.replication.FencingToken;
import java.util.Optional;

/**
 * The configuration of a simulation run. Only tests that inject a deliberate defect change the rules or the token
 * check.
 *
 * @param check how agents validate the fencing token of a command
 * @param durability the initial durability; random if empty
 * @param changesDurability whether the durability changes occasionally, and agents crash while their servers keep
 *     running
 * @param withOperator whether the cluster has poolers, and a {@link SimulatedOperator} acts on it
 * @param mutation a defect in the record that one transition stores
 */
record SimulationOptions(
        FailoverSafetyRules rules,
        TokenCheck check,
        Optional<Durability> durability,
        boolean changesDurability,
        boolean withOperator,
        Optional<BrokenTransition> mutation) {

    static final SimulationOptions DEFAULT =
            new SimulationOptions(FailoverSafetyRules.DEFAULT, TokenCheck.EPOCH_AND_STEP);

    static final SimulationOptions ASYNC = new SimulationOptions(
            FailoverSafetyRules.DEFAULT, TokenCheck.EPOCH_AND_STEP, Optional.of(Durability.ASYNC), false);

    static final SimulationOptions CHANGING_DURABILITY =
            new SimulationOptions(FailoverSafetyRules.DEFAULT, TokenCheck.EPOCH_AND_STEP, Optional.empty(), true);

    /** Creates options with a fixed durability, which is quorum for most seeds. */
    SimulationOptions(FailoverSafetyRules rules, TokenCheck check) {
        this(rules, check, Optional.empty(), false);
    }

    SimulationOptions(
            FailoverSafetyRules rules, TokenCheck check, Optional<Durability> durability, boolean changesDurability) {
        this(rules, check, durability, changesDurability, false, Optional.empty());
    }

    /** Returns these options with restores, imports and poolers. */
    SimulationOptions andOperator(Optional<BrokenTransition> defect) {
        return new SimulationOptions(rules, check, durability, changesDurability, true, defect);
    }

    enum TokenCheck {
        EPOCH_AND_STEP,
        /** A stale command from the same epoch is executed. */
        EPOCH_ONLY,
        NONE
    }

    /** Returns whether an agent rejects a command with this token. */
    boolean isStale(FencingToken token, FencingToken acceptedToken) {
        return switch (check) {
            case EPOCH_AND_STEP -> token.compareTo(acceptedToken) < 0;
            case EPOCH_ONLY -> token.epoch() < acceptedToken.epoch();
            case NONE -> false;
        };
    }
}
