package dev.holdfast.model.replication;

import dev.holdfast.model.id.ClusterId;
import java.time.Instant;
import java.util.Optional;

/**
 * Where an upgrade routes the listeners of its source cluster.
 *
 * @param to the cluster whose nodes receive the connections; may be the source itself
 * @param heldSince present while new read-write connections wait for a cutover. A gateway stops holding them after the
 *     listener's {@code holdTimeout}
 * @param permanent whether the upgrade has finished, after which {@code to} may declare the same ports
 */
public record ListenerRedirect(ClusterId to, Optional<Instant> heldSince, boolean permanent) {

    /** Returns this redirect as it applies after a cutover that did not take place. */
    public ListenerRedirect released() {
        return new ListenerRedirect(to, Optional.empty(), permanent);
    }
}
