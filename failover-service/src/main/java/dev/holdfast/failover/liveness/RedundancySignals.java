package dev.holdfast.failover.liveness;

import dev.holdfast.model.alert.AlertType;
import dev.holdfast.model.alert.Signal;
import dev.holdfast.platform.discovery.ServiceId;
import dev.holdfast.platform.signal.SignalSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.ToIntFunction;

/** Reports the services that have lost their redundancy. Kubernetes omits a lost pod, so there is no address to check. */
record RedundancySignals(List<ServiceId> redundant, ToIntFunction<ServiceId> discovered) implements SignalSource {

    @Override
    public List<Signal> signals() {
        return redundant.stream().map(this::signalOf).toList();
    }

    private Signal signalOf(ServiceId service) {
        int replicas = discovered.applyAsInt(service);
        String name = service == ServiceId.GATEWAYS ? "gateway" : service.key();
        return Signal.of(
                AlertType.CONTROL_PLANE_DEGRADED,
                Map.of(Signal.COMPONENT, name + "-replicas"),
                replicas > 1
                        ? Optional.empty()
                        : Optional.of("The %s-service has %s replica. Check why its other pods are not ready."
                                .formatted(name, replicas == 0 ? "no" : "only one")));
    }
}
