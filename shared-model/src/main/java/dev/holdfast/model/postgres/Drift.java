package dev.holdfast.model.postgres;

import java.time.Instant;

/**
 * A change to a PostgreSQL node that Holdfast did not make and that affects failover, as detected by the node's agent.
 *
 * @param detectedAt time of the first detection, by the agent's clock. Unique within one run of the agent.
 * @param description what was found, and what the agent did about it. Contains no secret.
 * @param weakensDurability whether the primary could acknowledge commits that the synchronous quorum did not have
 * @param ongoing whether it was seen within the last 10 seconds
 */
public record Drift(Instant detectedAt, String description, boolean weakensDurability, boolean ongoing) {}
