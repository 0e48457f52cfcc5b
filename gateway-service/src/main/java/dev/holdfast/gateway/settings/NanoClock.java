package dev.holdfast.gateway.settings;

import java.util.function.LongSupplier;

/** A monotonic clock, in nanoseconds. A separate type, so that no other {@code LongSupplier} is injected by mistake. */
public interface NanoClock extends LongSupplier {}
