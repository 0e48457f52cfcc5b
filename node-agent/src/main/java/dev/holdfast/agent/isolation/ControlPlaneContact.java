package dev.holdfast.agent.isolation;

import java.time.Duration;
import java.util.Optional;
import java.util.function.LongSupplier;
import org.springframework.stereotype.Component;

/** Tracks the last contact with the control plane. Thread-safe. */
@Component
public final class ControlPlaneContact {

    private final LongSupplier nanoClock;
    private long lastContactAt;
    private Optional<Long> confirmedAt = Optional.empty();

    /** The agent's start counts as the first contact, which gives the control plane time to reach it. */
    public ControlPlaneContact(LongSupplier nanoClock) {
        this.nanoClock = nanoClock;
        this.lastContactAt = nanoClock.getAsLong();
    }

    /**
     * Records an authenticated call from a service.
     *
     * @param callerEpoch the epoch in the call; empty if there was none
     * @param nodeEpoch the current epoch of this node
     */
    public synchronized void recordContact(Optional<Long> callerEpoch, long nodeEpoch) {
        lastContactAt = nanoClock.getAsLong();
        if (callerEpoch.filter(epoch -> epoch == nodeEpoch).isPresent()) {
            confirmedAt = Optional.of(lastContactAt);
        }
    }

    public synchronized Duration sinceLastContact() {
        return Duration.ofNanos(nanoClock.getAsLong() - lastContactAt);
    }

    public synchronized Optional<Duration> timeSinceConfirmed() {
        return confirmedAt.map(at -> Duration.ofNanos(nanoClock.getAsLong() - at));
    }
}
