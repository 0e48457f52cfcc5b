package dev.holdfast.api.agent;

import dev.holdfast.model.postgres.ClockSkew;
import jakarta.validation.constraints.NotNull;
import java.time.Duration;
import java.time.Instant;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.service.annotation.GetExchange;
import org.springframework.web.service.annotation.HttpExchange;
import org.springframework.web.service.annotation.PutExchange;

/**
 * Tells a node's agent the store's time. The caller reads the agent's monotonic clock between two readings of its own,
 * so a slow request widens the bounds, but cannot falsify them. No call changes the host's clock.
 */
@HttpExchange("/api/v1/agent")
public interface ClockApi {

    /**
     * A reading of an agent's monotonic clock.
     *
     * @param elapsed time since an arbitrary origin
     */
    record MonotonicTime(Duration elapsed) {}

    /**
     * The store's time at a reading of the agent's monotonic clock.
     *
     * @param elapsed the reading
     * @param earliest lower bound of the store's time
     * @param latest upper bound of the store's time
     */
    record StoreTime(
            @NotNull Duration elapsed,
            @NotNull Instant earliest,
            @NotNull Instant latest) {}

    /** Reads the agent's monotonic clock. */
    @GetExchange("/clock")
    MonotonicTime readClock();

    /** Sets the agent's estimate of the store's time, and returns the skew of the host's clock against it. */
    @PutExchange("/clock")
    ClockSkew compareClock(@RequestBody StoreTime time);
}
