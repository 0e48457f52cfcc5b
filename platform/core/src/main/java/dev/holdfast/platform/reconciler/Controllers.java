package dev.holdfast.platform.reconciler;

import dev.holdfast.platform.store.ClusterStateReplica;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.springframework.context.SmartLifecycle;

/** Runs a {@link Controller} for each {@link Reconciler} bean while the service runs. */
public final class Controllers implements SmartLifecycle {

    private final Map<String, Controller<?>> byName = new LinkedHashMap<>();

    Controllers(ReconcilerRuntime runtime, List<Reconciler<?>> reconcilers, Optional<ClusterStateReplica> replica) {
        for (Reconciler<?> reconciler : reconcilers) {
            String name = reconciler.options().name();
            Controller<?> controller = replica.isPresent()
                    ? runtime.newController(reconciler, replica.get())
                    : runtime.newController(reconciler);
            if (byName.put(name, controller) != null) {
                throw new IllegalStateException("Two reconcilers have a controller named " + name);
            }
        }
    }

    /** Returns the controllers by the names in their options. */
    public Map<String, Controller<?>> byName() {
        return Collections.unmodifiableMap(byName);
    }

    @Override
    public void start() {
        byName.values().forEach(Controller::start);
    }

    @Override
    public void stop() {
        byName.values().forEach(Controller::stop);
    }

    @Override
    public boolean isRunning() {
        return byName.values().stream().anyMatch(Controller::isRunning);
    }
}
