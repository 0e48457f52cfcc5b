package dev.holdfast.failover.promotion;

import dev.holdfast.model.replication.FailoverPhase;
import dev.holdfast.model.replication.PrimaryRecord;
import dev.holdfast.model.replication.Rejection;
import java.util.Optional;

/** The transitions that create the first record of a cluster. {@link FailoverTransitions} has all later ones. */
enum InitialTransition {
    BOOTSTRAPPED(
            "every agent responds, and exactly one node is a primary, which is HEALTHY",
            FailoverPhase.STEADY,
            "nothing is guaranteed until enough standbys have caught up"),
    WEBHOOK_BOOTSTRAPPED(
            "the declared or preferred node of a webhook cluster is HEALTHY",
            FailoverPhase.REPOINTING,
            "the nodes cannot be queried, so each is told its role"),
    IMPORTED(
            "the cluster is imported from a control-plane snapshot",
            FailoverPhase.BLOCKED,
            "the primary may have changed since the export, and bootstrap could create an empty database");

    private final String condition;
    private final FailoverPhase to;
    private final String reason;

    InitialTransition(String condition, FailoverPhase to, String reason) {
        this.condition = condition;
        this.to = to;
        this.reason = reason;
    }

    String condition() {
        return condition;
    }

    FailoverPhase to() {
        return to;
    }

    String reason() {
        return reason;
    }

    /** Puts a new record into this transition's phase. */
    PrimaryRecord apply(PrimaryRecord record, Optional<Rejection> blocked) {
        return record.transitionTo(to, record.since(), blocked);
    }
}
