package dev.holdfast.gateway.http.stage;

import java.time.InstantSource;
import java.util.function.LongSupplier;
import reactor.core.scheduler.Scheduler;

/** The time sources of a stage: a wall clock, a monotonic clock in nanoseconds, and a timer for waiting requests. */
public record StageClocks(InstantSource wall, LongSupplier nano, Scheduler timer) {}
