package dev.holdfast.failover.maintenance;

import dev.holdfast.api.gateway.GatewayApi;
import dev.holdfast.api.problem.ProblemException;
import dev.holdfast.failover.maintenance.decision.Action;
import dev.holdfast.failover.maintenance.decision.OperationObservations;
import dev.holdfast.failover.maintenance.decision.OperationObservations.GatewayResult;
import dev.holdfast.failover.maintenance.decision.OperationObservations.RestartResult;
import dev.holdfast.failover.maintenance.decision.OperationTimeouts;
import dev.holdfast.failover.maintenance.decision.OperationType;
import dev.holdfast.failover.primary.api.PrimaryRequests;
import dev.holdfast.failover.promotion.model.OperatorRequest;
import dev.holdfast.model.health.ProbeResult;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.replication.Rejection;
import dev.holdfast.platform.client.CallFailures;
import dev.holdfast.platform.operation.OperationHandler;
import dev.holdfast.platform.store.StoreException;
import dev.holdfast.platform.store.operation.Operation;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.web.client.RestClientException;

/** Starts actions asynchronously and adds their results to the observations of their operation. */
public final class ActionExecutor {

    private static final Logger log = LoggerFactory.getLogger(ActionExecutor.class);

    private final Clients clients;
    private final OperationTimings timings;
    private final Executor executor;
    private final MeterRegistry meters;

    public ActionExecutor(Clients clients, OperationTimings timings, Executor executor, MeterRegistry meters) {

        this.clients = clients;
        this.timings = timings;
        this.executor = executor;

        this.meters = meters;
    }

    /** The clients used by actions. The supplier returns the current gateways by address. */
    public record Clients(
            AdminStateClient adminStates,
            NodeProbeClient probes,
            Supplier<Map<String, GatewayApi>> gateways,
            RestartHookClient restartHooks,
            PrimaryRequests primaries) {}

    /** Returns the handlers to register with the operation engine, by operation type. */
    public Map<String, Function<Operation, OperationHandler<?>>> handlers(OperationTimeouts timeouts) {
        Function<Operation, OperationHandler<?>> factory =
                operation -> new OperationTracker(operation, this, timeouts, executor);
        return Arrays.stream(OperationType.values()).collect(Collectors.toMap(OperationType::name, _ -> factory));
    }

    List<String> gatewayAddresses() {
        return clients.gateways().get().keySet().stream().sorted().toList();
    }

    /** Starts the action, unless it is in flight or ran too recently. The time is by the store's clock. */
    void start(Action action, OperationTracker tracker, Instant now) {
        String key = action.getClass().getSimpleName() + " " + action.node();
        Duration retryDelay = timings.retryDelay();
        switch (action) {
            case Action.SetAdminState command ->
                tracker.submit(now, key, retryDelay, () -> setAdminState(command, tracker.startedBy()));
            case Action.QueryGateways query ->
                clients.gateways()
                        .get()
                        .forEach((address, gateway) -> tracker.submit(
                                now,
                                key + " " + address,
                                timings.tickInterval(),
                                () -> request(query.node(), address, gateway)));
            case Action.CallRestartHook command -> {
                if (!(tracker.observations().restarts().get(command.node()) instanceof RestartResult.Completed)) {
                    tracker.submit(now, key, retryDelay, () -> callRestartHook(command, tracker));
                }
            }
            case Action.SwitchOver command -> {
                OperatorRequest request = new OperatorRequest.Switchover(
                        command.epoch(),
                        tracker.startedBy(),
                        Optional.empty(),
                        command.reason(),
                        Optional.of(tracker.operation().toString()),
                        command.force());
                tracker.submit(now, key, retryDelay, () -> request(command.node(), command.cluster(), request));
            }
            case Action.RestartServer command -> {
                OperatorRequest request = new OperatorRequest.Restart(
                        command.epoch(),
                        tracker.startedBy(),
                        command.node(),
                        command.id(),
                        command.timeout(),
                        command.force(),
                        command.reason());
                tracker.submit(now, key, retryDelay, () -> request(command.node(), command.cluster(), request));
            }
            case Action.CheckNode check -> tracker.submit(now, key, check.interval(), () -> check(check, now));
        }
    }

    private UnaryOperator<OperationObservations> setAdminState(Action.SetAdminState command, String onBehalfOf) {
        try {
            clients.adminStates().setAdminState(command, onBehalfOf);
            log.info("set {} to {}: {}", command.node(), command.adminState(), command.reason());
            return observations -> observations.withoutFailedCommand(command.node());
        } catch (RestClientException e) {
            String failure = CallFailures.describe(e);
            log.warn("failed to set {} to {}: {}", command.node(), command.adminState(), failure);
            return observations -> observations.withFailedCommand(command.node(), failure);
        }
    }

    private UnaryOperator<OperationObservations> request(NodeId node, ClusterId cluster, OperatorRequest request) {
        try {
            Optional<String> failure =
                    clients.primaries().submit(cluster, request).map(Rejection::toString);
            return failure.isPresent()
                    ? observations -> observations.withFailedCommand(node, failure.get())
                    : observations -> observations.withoutFailedCommand(node);
        } catch (ProblemException | StoreException e) {
            return observations -> observations.withFailedCommand(node, String.valueOf(e.getMessage()));
        }
    }

    private static UnaryOperator<OperationObservations> request(NodeId node, String address, GatewayApi gateway) {
        GatewayResult result;
        try {
            result = new GatewayResult.Responded(gateway.node(node));
        } catch (RestClientException e) {
            result = new GatewayResult.Unreachable(CallFailures.describe(e));
        }
        GatewayResult latest = result;
        return observations -> observations.withGateway(node, address, latest);
    }

    private UnaryOperator<OperationObservations> callRestartHook(
            Action.CallRestartHook command, OperationTracker tracker) {
        RestartResult result = clients.restartHooks().call(tracker.operation(), command);
        if (result instanceof RestartResult.Rejected || result instanceof RestartResult.Unknown) {
            Counter.builder("holdfast.operations.restart.hook.failures")
                    .description(
                            "Failed restart hook calls. Outcomes: rejected (the operation fails), unknown (retried)")
                    .tag("outcome", result instanceof RestartResult.Rejected ? "rejected" : "unknown")
                    .register(meters)
                    .increment();
        }
        return observations -> observations.withRestart(command.node(), result);
    }

    private UnaryOperator<OperationObservations> check(Action.CheckNode command, Instant requestedAt) {
        NodeId node = command.node();
        try {
            ProbeResult result = clients.probes().check(command);
            return result.outcome().isSuccess()
                    ? observations -> observations.withChecks(
                            node, observations.checksOf(node).withSuccess(requestedAt))
                    : observations -> observations.withChecks(
                            node, observations.checksOf(node).withFailure(result.outcome() + " " + result.detail()));
        } catch (RestClientException e) {
            // No check was performed, so the earlier results remain valid and the step keeps waiting.
            String failure = "no observer responded: " + CallFailures.describe(e);
            return observations ->
                    observations.withChecks(node, observations.checksOf(node).withSkippedCheck(failure));
        }
    }
}
