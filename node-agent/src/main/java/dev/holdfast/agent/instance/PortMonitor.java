package dev.holdfast.agent.instance;

import dev.holdfast.agent.instance.ListeningSockets.Listener;
import dev.holdfast.api.host.InstanceReport.Port;
import dev.holdfast.model.deployment.PortState;
import java.time.Duration;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Determines who holds the port of one instance. Times are monotonic clock readings in nanoseconds. Not thread-safe.
 */
final class PortMonitor {

    /** A port can also be held without listening, such as by an outgoing connection. Only binding it shows that. */
    private static final Duration BIND_FAILURE_RETENTION = Duration.ofMinutes(1);

    private final int port;

    /** The sockets that the processes have held since their last start. */
    private final Set<Listener> own = new HashSet<>();

    private Set<Listener> previousOthers = Set.of();
    private Optional<Long> bindFailedAt = Optional.empty();

    PortMonitor(int port) {
        this.port = port;
    }

    void recordBindFailure(long now) {
        bindFailedAt = Optional.of(now);
    }

    void recordStart() {
        bindFailedAt = Optional.empty();
        own.clear();
    }

    /** @param processes empty if the instance has none */
    Port inspect(ListeningSockets sockets, Optional<InstanceProcesses> processes, long now) {
        Set<Listener> listeners = sockets.on(port);
        if (processes.isEmpty()) {
            own.clear();
        } else if (!own.containsAll(listeners)) {
            List<ProcessHandle> members = processes.get().withDescendants();
            own.retainAll(listeners);
            listeners.stream()
                    .filter(listener -> members.stream().anyMatch(listener::isHeldBy))
                    .forEach(own::add);
        }
        Set<Listener> others = new HashSet<>(listeners);
        others.removeAll(own);
        // An exiting process disappears before its socket does, so one sighting is not proof of another owner.
        boolean occupied = !Collections.disjoint(others, previousOthers)
                || bindFailedAt
                        .filter(at -> now - at <= BIND_FAILURE_RETENTION.toNanos())
                        .isPresent();
        previousOthers = others;
        if (occupied) {
            return new Port(port, PortState.OCCUPIED);
        }
        return new Port(port, listeners.isEmpty() || !others.isEmpty() ? PortState.NOT_LISTENING : PortState.LISTENING);
    }

    /** Returns whether the port has a listener that the instance's processes were never seen to hold. */
    boolean hasOtherListener() {
        return ListeningSockets.read()
                .filter(sockets -> !own.containsAll(sockets.on(port)))
                .isPresent();
    }
}
