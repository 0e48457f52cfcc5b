package dev.holdfast.health.alert.delivery;

import dev.holdfast.health.alert.decision.Alert;
import dev.holdfast.health.alert.decision.Silence;
import java.io.IOException;
import java.util.List;

/** Speaks the protocol of one receiver. Not thread-safe. */
interface AlertSender {

    /**
     * Makes one attempt to bring the receiver up to date. Called at least every 30 seconds, also without changes.
     *
     * @param changes the alerts that fired or resolved since the last success, in order; an alert may do both.
     *     Reminders follow them
     * @param firing all alerts that the receiver should consider firing
     * @return whether a request was sent
     * @throws IOException if the receiver did not accept the request; the message contains no secret
     */
    boolean send(List<Alert> changes, List<Alert> firing) throws IOException, InterruptedException;

    /** Copies the silences to a receiver that repeats notifications by itself. */
    default void replaceSilences(List<Silence> silences) throws IOException, InterruptedException {}
}
