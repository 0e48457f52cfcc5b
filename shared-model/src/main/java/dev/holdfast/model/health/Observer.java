package dev.holdfast.model.health;

import java.time.Instant;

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

    /** Returns whether the observer's opinions count toward a quorum. */
    public boolean canVote() {
        return live && !isolated;
    }
}
