package dev.holdfast.agent.isolation;

import java.time.Duration;
import java.util.Optional;

/**
 * The evidence that a primary's agent has for its role. All durations are measured by the monotonic clock.
 *
 * @param required the number of standbys that a commit waits for
 * @param sinceControlPlaneContact time since the last call from the control plane
 * @param sinceEpochConfirmed time since the control plane last sent this node's epoch; empty if it never did
 * @param sinceQuorumReply time since the required number of standbys had all replied; empty if they never did
 * @param sincePause time since the end of a pause that left the role unverified; empty if the role is verified
 * @param quorumConfirmed whether the required number of standbys have flushed WAL that was written after the pause; replies
 *     alone may be stale ones that were queued during the pause
 * @param clientsBlocked whether client connections are blocked
 */
public record PrimaryConnectivity(
        int required,
        Duration sinceControlPlaneContact,
        Optional<Duration> sinceEpochConfirmed,
        Optional<Duration> sinceQuorumReply,
        Optional<Duration> sincePause,
        boolean quorumConfirmed,
        boolean clientsBlocked) {}
