package dev.holdfast.api.gateway;

import java.time.Instant;

/**
 * A pause of automatic failover.
 *
 * @param by caller who paused automatic failover
 * @param reason reason that the caller gave
 * @param since start time of the pause
 */
public record PauseStatus(String by, String reason, Instant since) {}
