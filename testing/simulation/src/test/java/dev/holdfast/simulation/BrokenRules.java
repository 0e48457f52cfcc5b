package dev.holdfast.simulation;

import dev.holdfast.failover.promotion.model.NodeObservation;
import dev.holdfast.failover.promotion.safety.FailoverSafetyRules;
import dev.holdfast.model.replication.PrimaryState;
import dev.holdfast.model.replication.SyncQuorum;
import java.time.Instant;

/** Rule sets with one deliberate defect each, which the simulation must detect. */
enum BrokenRules {
    DETACHES_ONE_TOO_FEW(new FailoverSafetyRules() {
        @Override
        public int requiredDetachCount(SyncQuorum guaranteed) {
            return Math.max(1, guaranteed.standbysToDetach() - 1);
        }
    }),
    STRENGTHENS_GUARANTEE_BEFORE_POSTGRES(new FailoverSafetyRules() {
        @Override
        public SyncQuorum guaranteeDuringChange(SyncQuorum next, SyncQuorum guaranteed) {
            return next;
        }
    }),
    GUARANTEES_UNCONFIRMED_QUORUM(new FailoverSafetyRules() {
        @Override
        public boolean canGuaranteeDesiredQuorum(PrimaryState primaryState, NodeObservation primary) {
            return true;
        }
    }),
    /**
     * Guarantees the quorum as soon as it is in effect, as DESIGN says. Earlier rows may exist only on a standby that
     * is no longer in the quorum.
     */
    GUARANTEES_QUORUM_BEFORE_CATCH_UP(new FailoverSafetyRules() {
        @Override
        public boolean canGuaranteeDesiredQuorum(PrimaryState primaryState, NodeObservation primary) {
            return primary.acceptedToken().step() >= primaryState.desiredSinceStep()
                    && primary.sender()
                            .filter(sender -> sender.effective().equals(primaryState.desired()))
                            .isPresent();
        }
    }),
    IGNORES_LEASE(new FailoverSafetyRules() {
        @Override
        public boolean isLeaseExpired(Instant end, Instant now) {
            return true;
        }
    }),
    WAITS_HALF_A_LEASE(new FailoverSafetyRules() {
        @Override
        public boolean isLeaseExpired(Instant end, Instant now) {
            return !now.plusSeconds(1).isBefore(end);
        }
    }),
    TRUSTS_TIMELINE_IDS(new FailoverSafetyRules() {
        @Override
        public boolean reinitializesAmbiguousTimelines() {
            return false;
        }
    });

    @SuppressWarnings("ImmutableEnumChecker") // The rules are stateless.
    private final FailoverSafetyRules rules;

    BrokenRules(FailoverSafetyRules rules) {
        this.rules = rules;
    }

    FailoverSafetyRules rules() {
        return rules;
    }
}
