package dev.holdfast.health.opinion;

import dev.holdfast.model.health.ProbeOutcome;
import java.time.Duration;

/**
 * One check, as input to the opinion rule. Times are on the observer's monotonic clock, which has an arbitrary origin.
 *
 * @param startedAt when the check started
 * @param endedAt when its outcome was known
 */
public record CheckSample(ProbeOutcome outcome, Duration startedAt, Duration endedAt) {}
