package dev.holdfast.health.opinion;

import dev.holdfast.model.health.ProbeOutcome;
import java.time.Duration;

/** One check, as input to the opinion rule. Times are on the observer's monotonic clock. */
public record CheckSample(ProbeOutcome outcome, Duration startedAt, Duration endedAt) {}
