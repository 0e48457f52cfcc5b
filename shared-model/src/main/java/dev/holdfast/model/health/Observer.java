package dev.holdfast.model.health;

import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * A replica of health-service.
 *
 * @param location a free-text description of where the observer runs, such as a region and zone
 * @param declaredObservers the configured number of observers in the installation; an odd number
 * @param isolated whether the observer saw most nodes fail at once and is withholding its opinions
 * @param heartbeatAt the time of the last heartbeat, on the store's clock
 * @param live whether that heartbeat was recent enough at the time of the read, on the store's clock
 */
public record Observer(
        ObserverId id, String location, int declaredObservers, boolean isolated, Instant heartbeatAt, boolean live) {

    /** Much longer than the interval between heartbeats, so that a slow store does not hide the verdicts. */
    private static final Duration MAX_SILENCE = Duration.ofSeconds(30);

    /**
     * Returns the last heartbeat of any observer if it is more than 30 s old. Only observers change verdicts, so the
     * stored ones would otherwise read as current forever.
     *
     * @param now the time on the store's clock
     * @return empty if an observer is running, or none has ever run
     */
    public static Optional<Instant> allSilentSince(List<Observer> observers, Instant now) {
        return observers.stream()
                .map(Observer::heartbeatAt)
                .max(Comparator.naturalOrder())
                .filter(last -> last.plus(MAX_SILENCE).isBefore(now));
    }

    /** Returns whether the observer's opinions count toward a quorum. */
    public boolean canVote() {
        return live && !isolated;
    }
}
