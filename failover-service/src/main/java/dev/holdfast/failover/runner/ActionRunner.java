package dev.holdfast.failover.runner;

import dev.holdfast.api.GatewayNodesApi;
import dev.holdfast.api.NodeView;
import dev.holdfast.api.problem.ProblemException;
import dev.holdfast.client.CallFailures;
import dev.holdfast.failover.client.NodeChecks;
import dev.holdfast.failover.client.NodeOrders;
import dev.holdfast.failover.client.RestartHooks;
import dev.holdfast.failover.operation.Action;
import dev.holdfast.failover.operation.Evidence;
import dev.holdfast.failover.operation.Evidence.GatewayAnswer;
import dev.holdfast.failover.operation.Evidence.RestartAnswer;
import dev.holdfast.failover.promotion.OperatorRequest;
import dev.holdfast.model.health.ProbeResult;
import dev.holdfast.model.replication.Refusal;
import dev.holdfast.platform.store.StoreException;
import dev.holdfast.model.topology.ClusterId;
import dev.holdfast.model.topology.NodeId;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.web.client.RestClientException;

/** Begins actions without waiting for them; what comes of them is added to the evidence of their operation. */
public final class ActionRunner {

    private static final Logger log = LoggerFactory.getLogger(ActionRunner.class);

    private final NodeOrders orders;
    private final NodeChecks checks;
    private final Supplier<Map<String, GatewayNodesApi>> gateways;
    private final RestartHooks hooks;
    private final PrimaryRequests primaries;
    private final RunnerTimings timings;
    private final Executor executor;
    private final LongSupplier nanoClock;
    private final OperationMetrics metrics;

    /** @param executor runs each call */
    public ActionRunner(
            Remote remote, RunnerTimings timings, Executor executor, LongSupplier nanoClock, OperationMetrics metrics) {
        this.orders = remote.orders();
        this.checks = remote.checks();
        this.gateways = remote.gateways();
        this.hooks = remote.hooks();
        this.primaries = remote.primaries();
        this.timings = timings;
        this.executor = executor;
        this.nanoClock = nanoClock;
        this.metrics = metrics;
    }

    /**
     * Whom actions reach.
     *
     * @param gateways supplies the current gateways by address
     */
    public record Remote(
            NodeOrders orders,
            NodeChecks checks,
            Supplier<Map<String, GatewayNodesApi>> gateways,
            RestartHooks hooks,
            PrimaryRequests primaries) {}

    List<String> gatewayAddresses() {
        return gateways.get().keySet().stream().sorted().toList();
    }

    /** @param now by the store's clock */
    void begin(Action action, OperationWatch watch, Instant now) {
        switch (action) {
            case Action.SetAdminState order ->
                run(watch, key(order), timings.retryDelay(), () -> set(order, watch.startedBy()));
            case Action.AskGateways question ->
                gateways.get()
                        .forEach((address, gateway) -> run(
                                watch,
                                key(question) + " " + address,
                                timings.tickInterval(),
                                () -> ask(question.node(), address, gateway)));
            case Action.CallRestartHook order -> {
                if (!(watch.evidence().restarts().get(order.node()) instanceof RestartAnswer.Done)) {
                    run(watch, key(order), timings.retryDelay(), () -> restart(order, watch));
                }
            }
            case Action.SwitchOver order ->
                run(
                        watch,
                        key(order),
                        timings.retryDelay(),
                        () -> ask(
                                order.node(),
                                order.cluster(),
                                new OperatorRequest.Switchover(
                                        order.epoch(),
                                        watch.startedBy(),
                                        Optional.empty(),
                                        order.reason(),
                                        Optional.of(watch.operation()))));
            case Action.RestartServer order ->
                run(
                        watch,
                        key(order),
                        timings.retryDelay(),
                        () -> ask(
                                order.node(),
                                order.cluster(),
                                new OperatorRequest.Restart(
                                        order.epoch(),
                                        watch.startedBy(),
                                        order.node(),
                                        order.id(),
                                        order.limit(),
                                        order.force(),
                                        order.reason())));
            case Action.CheckNode check -> run(watch, key(check), check.interval(), () -> check(check, now));
        }
    }

    private static String key(Action action) {
        return action.getClass().getSimpleName() + " " + action.node();
    }

    /** What an action found out, as a change of the evidence. */
    private interface Finding {
        UnaryOperator<Evidence> find();
    }

    private void run(OperationWatch watch, String key, Duration pause, Finding finding) {
        if (!watch.begin(key, nanoClock.getAsLong(), pause)) {
            return;
        }
        executor.execute(() -> {
            try {
                watch.learn(finding.find());
            } catch (RuntimeException e) {
                // Nothing is learnt, so the step tries again until its time is up.
                log.error("operation {}: {} failed unexpectedly", watch.operation(), key, e);
            } finally {
                watch.ended(key);
            }
        });
    }

    private UnaryOperator<Evidence> set(Action.SetAdminState order, String onBehalfOf) {
        try {
            NodeView set = orders.set(order, onBehalfOf);
            log.info("{} is {}, as ordered: {}", order.node(), set.adminState(), order.reason());
            return evidence -> evidence.withoutFailedOrder(order.node());
        } catch (RestClientException e) {
            String why = CallFailures.told(e);
            log.warn("{} could not be set {}: {}", order.node(), order.adminState(), why);
            return evidence -> evidence.withFailedOrder(order.node(), why);
        }
    }

    private UnaryOperator<Evidence> ask(NodeId node, ClusterId cluster, OperatorRequest request) {
        Optional<String> why;
        try {
            why = primaries.ask(cluster, request).map(Refusal::toString);
        } catch (ProblemException | StoreException e) {
            why = Optional.of(String.valueOf(e.getMessage()));
        }
        return why.<UnaryOperator<Evidence>>map(told -> evidence -> evidence.withFailedOrder(node, told))
                .orElse(evidence -> evidence.withoutFailedOrder(node));
    }

    private static UnaryOperator<Evidence> ask(NodeId node, String address, GatewayNodesApi gateway) {
        GatewayAnswer answer;
        try {
            answer = new GatewayAnswer.Answered(gateway.node(node));
        } catch (RestClientException e) {
            answer = new GatewayAnswer.Silent(CallFailures.told(e));
        }
        GatewayAnswer newest = answer;
        return evidence -> evidence.withGateway(node, address, newest);
    }

    private UnaryOperator<Evidence> restart(Action.CallRestartHook order, OperationWatch watch) {
        RestartAnswer answer = hooks.call(watch.operation(), order);
        metrics.answered(answer);
        return evidence -> evidence.withRestart(order.node(), answer);
    }

    private UnaryOperator<Evidence> check(Action.CheckNode order, Instant askedAt) {
        NodeId node = order.node();
        try {
            ProbeResult result = checks.check(order);
            return result.outcome().isSuccess()
                    ? evidence ->
                            evidence.withChecks(node, evidence.checksOf(node).succeeded(askedAt))
                    : evidence -> evidence.withChecks(
                            node, evidence.checksOf(node).failed(result.outcome() + " " + result.detail()));
        } catch (RestClientException e) {
            // No check was made: what was seen so far still holds, and the wait goes on.
            String why = "no observer answered: " + CallFailures.told(e);
            return evidence -> evidence.withChecks(node, evidence.checksOf(node).notMade(why));
        }
    }
}
