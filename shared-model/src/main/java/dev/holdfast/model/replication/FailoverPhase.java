package dev.holdfast.model.replication;

/** The phase of the failover state machine. Each phase is an invariant; work happens on transitions. */
public enum FailoverPhase {
    STEADY("the primary is assumed to accept writes, and no failover is in progress"),
    SUSPECTED("the primary may have failed; the agents are being queried, and no action has been taken yet"),
    FENCING("a new epoch has started and no node is promoted in it yet; standbys are being detached,"
            + " or the primary is being stopped"),
    PROMOTING("no previous primary can acknowledge a write; the candidate has every acknowledged write"
            + " and is the only node that may be promoted"),
    REPOINTING("this epoch has one primary; the other nodes are being repointed to it"),
    VERIFYING("enough standbys follow the primary to acknowledge writes; a test write is being verified"),
    RECOVERING(
            "writes are acknowledged; the remaining nodes are rejoining and the synchronous quorum is being restored"),
    BLOCKED("the primary may have failed and Holdfast will not act automatically; see the blocked reason");

    private final String description;

    FailoverPhase(String description) {
        this.description = description;
    }

    public String description() {
        return description;
    }
}
