package dev.holdfast.model.postgres;

import java.time.Duration;
import java.util.Optional;

/**
 * What an agent has seen of its cluster's ability to commit. It dates outages that the control plane could not observe.
 * Times are uptimes of the agent.
 *
 * @param lastWalReceivedAt when the server last received WAL as a standby. Absent if it never has.
 * @param lastQuorumLoss latest period in which too few synchronous standbys replied to the server as the primary. Absent
 *     if there was none.
 * @param diskFull whether the file system of the data has no room for tables to grow
 * @param storageSlow whether storage has completed no write since the agent's previous check
 */
public record WriteEvidence(
        Optional<Duration> lastWalReceivedAt,
        Optional<QuorumLoss> lastQuorumLoss,
        boolean diskFull,
        boolean storageSlow) {

    public static final WriteEvidence NONE = new WriteEvidence(Optional.empty(), Optional.empty(), false, false);

    /**
     * A period without replies from a synchronous quorum.
     *
     * @param from time of the last reply before it
     * @param until when replies were last seen to be missing
     */
    public record QuorumLoss(Duration from, Duration until) {}
}
