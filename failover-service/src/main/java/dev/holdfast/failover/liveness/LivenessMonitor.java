package dev.holdfast.failover.liveness;

import dev.holdfast.model.alert.AlertType;
import dev.holdfast.model.alert.Signal;
import dev.holdfast.platform.reconciler.ControllerOptions;
import dev.holdfast.platform.reconciler.ReconcileContext;
import dev.holdfast.platform.reconciler.Reconciler;
import dev.holdfast.platform.signal.SignalSource;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Reports each listed gateway and control replica that does not respond. Every replica of this service checks all of
 * them, so that no lease has to move when one is lost. Thread-safe.
 */
final class LivenessMonitor implements Reconciler<LivenessMonitor.Replica>, SignalSource {

    private static final Duration INTERVAL = Duration.ofSeconds(5);

    /** One missed check can be a pause. */
    private static final Duration MAX_SILENCE = INTERVAL.plusSeconds(2);

    /** The processes of an installation start in any order. */
    private static final Duration START_TIMEOUT = Duration.ofMinutes(1);

    private static final int MAX_LABEL_LENGTH = 63;

    /**
     * A process that should be running.
     *
     * @param service such as {@code gateway-service}
     * @param setting the key under {@code holdfast.services} that lists it
     */
    record Replica(String service, String setting, URI address) {

        /** Returns an ID that a silence can match, such as {@code gateway-control-2-9000}. */
        String component() {
            String name = (service.replace("-service", "") + "-" + address.getHost() + "-" + address.getPort())
                    .toLowerCase(Locale.ROOT)
                    .replaceAll("[^a-z0-9]+", "-");
            return name.length() <= MAX_LABEL_LENGTH
                    ? name
                    : "%.54s-%08x".formatted(name, address.toString().hashCode());
        }
    }

    /**
     * The result of the checks of one process.
     *
     * @param deadline from when, on the monotonic clock, a failed check is reported
     * @param signal empty while the process may still be starting
     */
    private record State(long deadline, Optional<Signal> signal) {}

    private final Supplier<Set<Replica>> listed;
    private final Function<URI, Optional<String>> check;
    private final LongSupplier nanoClock;
    private final Map<Replica, State> states = new ConcurrentHashMap<>();

    /** @param check returns why the process at an address does not respond, or empty if it does; may block */
    LivenessMonitor(Supplier<Set<Replica>> listed, Function<URI, Optional<String>> check, LongSupplier nanoClock) {
        this.listed = listed;
        this.check = check;
        this.nanoClock = nanoClock;
    }

    @Override
    public ControllerOptions options() {
        return new ControllerOptions(
                "liveness", ControllerOptions.WORKER_PER_KEY, Duration.ofSeconds(15), Duration.ofSeconds(5));
    }

    @Override
    public Set<Replica> keys() {
        return listed.get();
    }

    @Override
    public Optional<String> leaseName(Replica key) {
        return Optional.empty();
    }

    @Override
    public Duration reconcile(Replica key, ReconcileContext context) {
        check(key);
        return INTERVAL;
    }

    void check(Replica replica) {
        long now = nanoClock.getAsLong();
        Optional<String> problem = check.apply(replica.address())
                .map(failure -> "The %s at %s does not respond: %s. Start it, or remove it from holdfast.services.%s."
                        .formatted(replica.service(), replica.address(), failure, replica.setting()));
        Optional<Signal> signal = Optional.of(
                Signal.of(AlertType.CONTROL_PLANE_DEGRADED, Map.of(Signal.COMPONENT, replica.component()), problem));
        State before = states.getOrDefault(replica, new State(now + START_TIMEOUT.toNanos(), Optional.empty()));
        states.put(
                replica,
                problem.isEmpty()
                        ? new State(now + MAX_SILENCE.toNanos(), signal)
                        : new State(before.deadline(), now - before.deadline() >= 0 ? signal : before.signal()));
    }

    @Override
    public void release(Replica key) {
        states.remove(key);
    }

    @Override
    public List<Signal> signals() {
        return states.values().stream()
                .flatMap(state -> state.signal().stream())
                .toList();
    }
}
