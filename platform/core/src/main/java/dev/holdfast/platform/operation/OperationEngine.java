package dev.holdfast.platform.operation;

import dev.holdfast.model.id.Revision;
import dev.holdfast.platform.reconciler.Controller;
import dev.holdfast.platform.reconciler.ControllerOptions;
import dev.holdfast.platform.reconciler.ReconcileContext;
import dev.holdfast.platform.reconciler.Reconciler;
import dev.holdfast.platform.reconciler.ReconcilerRuntime;
import dev.holdfast.platform.store.ClusterStateReplica;
import dev.holdfast.platform.store.ClusterStateStore;
import dev.holdfast.platform.store.StateChange;
import dev.holdfast.platform.store.StateView;
import dev.holdfast.platform.store.StoreException;
import dev.holdfast.platform.store.StoreUnavailableException;
import dev.holdfast.platform.store.operation.Operation;
import dev.holdfast.platform.store.operation.OperationId;
import dev.holdfast.platform.store.operation.OperationState;
import dev.holdfast.platform.store.operation.OperationStep;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import java.time.Duration;
import java.time.Instant;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the unfinished operations of the types that a service has registered. One replica at a time owns an operation,
 * and another resumes it from the stored state. While nothing changes and nothing runs, the store is not queried.
 */
public final class OperationEngine implements Reconciler<OperationId> {

    private static final Logger log = LoggerFactory.getLogger(OperationEngine.class);

    /** With a backoff that starts at one second and doubles, the last attempt is about two minutes after the first. */
    private static final int MAX_FAILURES = 8;

    /**
     * The name and timing of an engine.
     *
     * @param controller the options of the controller that runs the engine
     * @param service the actor of journal events
     * @param tickInterval the maximum interval between decisions on an operation
     * @param resumeGrace the minimum time that a running step gets after an outage of its replica or the store
     */
    public record Options(ControllerOptions controller, String service, Duration tickInterval, Duration resumeGrace) {}

    private record CachedKeys(Revision revision, long connectionCount, Set<OperationId> ids) {}

    private final ClusterStateStore store;
    private final MeterRegistry meters;
    private final Supplier<Revision> revision;
    private final Options options;
    private final Map<String, Function<Operation, OperationHandler<?>>> handlers;
    private final Map<OperationId, Run<?>> runs = new ConcurrentHashMap<>();
    private volatile @Nullable CachedKeys cachedKeys;

    /**
     * Creates an engine. Call {@code Controller.wakeAll} when the revision changes.
     *
     * @param revision supplies the latest known revision without querying the store
     * @param handlers by operation type; each creates the handler for an operation that this replica has acquired
     */
    public OperationEngine(
            ReconcilerRuntime runtime,
            Supplier<Revision> revision,
            Options options,
            Map<String, Function<Operation, OperationHandler<?>>> handlers) {
        this.store = runtime.store();
        this.meters = runtime.meters();
        this.revision = revision;
        this.options = options;
        this.handlers = Map.copyOf(handlers);
        Gauge.builder("holdfast.operations.running", runs, Map::size)
                .description("Operations running on this replica")
                .register(meters);
    }

    @Override
    public ControllerOptions options() {
        return options.controller();
    }

    @Override
    public void watch(Controller<OperationId> controller, ClusterStateReplica replica) {
        controller.refreshKeysOnChange(replica);
        replica.onChange(_ -> controller.wakeAll());
    }

    @Override
    public Set<OperationId> keys() {
        Revision latest = revision.get();
        // After a reconnect, the same revision can belong to another history.
        long connectionCount = store.connectionCount();
        CachedKeys keys = cachedKeys;
        if (keys == null || !keys.revision().equals(latest) || keys.connectionCount() != connectionCount) {
            Set<OperationId> ids = store.read(StateView::activeOperations).stream()
                    .filter(operation -> handlers.containsKey(operation.type()))
                    .map(Operation::id)
                    .collect(Collectors.toUnmodifiableSet());
            keys = new CachedKeys(latest, connectionCount, ids);
            cachedKeys = keys;
        }
        return keys.ids();
    }

    @Override
    public Optional<String> leaseName(OperationId id) {
        return Optional.of("operation-" + id);
    }

    @Override
    public Duration reconcile(OperationId id, ReconcileContext context) {
        try {
            acquire(id, context.lease().fencingToken()).ifPresent(run -> run.tick(context));
            return options.tickInterval();
        } catch (StoreException e) {
            throw e;
        } catch (RuntimeException e) {
            if (context.failureCount() + 1 >= MAX_FAILURES) {
                log.error("Aborting operation {} after {} failures", id, MAX_FAILURES, e);
                recordFinished(context.changeStore(change -> abort(change, id, e)));
            }
            throw e;
        }
    }

    @Override
    public void release(OperationId id) {
        runs.remove(id);
    }

    /** A new fencing token means that another replica may have acted meanwhile, so the handler starts afresh. */
    private Optional<Run<?>> acquire(OperationId id, long fencingToken) {
        Run<?> held = runs.get(id);
        if (held == null || held.fencingToken != fencingToken) {
            runs.remove(id);
            store.read(view -> view.operation(id)).ifPresent(operation -> {
                log.info(
                        "Acquired operation {} ({} of {})",
                        id,
                        operation.type(),
                        operation.subject().name());
                runs.put(id, new Run<>(id, newHandler(operation), fencingToken));
            });
        }
        return Optional.ofNullable(runs.get(id));
    }

    private OperationHandler<?> newHandler(Operation operation) {
        return Objects.requireNonNull(handlers.get(operation.type())).apply(operation);
    }

    /** Fails an operation that cannot be reconciled, so that it releases its locks. Nothing is compensated. */
    private Operation abort(StateChange change, OperationId id, RuntimeException cause) {
        Operation operation = Operations.require(change, id);
        if (operation.state().isFinal()) {
            throw cause;
        }
        String outcome = "Aborted after repeated unexpected errors (see the %s log); last error: %s. "
                .formatted(options.service(), cause);
        try {
            outcome += newHandler(operation)
                    .observe(change, new StepGraph(operation))
                    .describeSubject();
        } catch (RuntimeException e) {
            log.warn("Cannot describe the subject of operation {}", id, e);
        }
        change.activeOperations().stream()
                .filter(other -> other.parent().equals(Optional.of(id)))
                .forEach(child -> cancelChild(change, child.id()));
        Operation ended = operation.ended(OperationState.FAILED, change.now(), outcome.strip());
        change.record(OperationJournal.stateChanged(ended, options.service()));
        Operation stored = change.put(ended);
        try {
            newHandler(operation).onEnd(change, stored);
        } catch (StoreException e) {
            throw e;
        } catch (RuntimeException e) {
            log.warn("Cannot store the results of operation {}", id, e);
        }
        return stored;
    }

    private Optional<Operation> cancelChild(StateChange change, OperationId child) {
        return change.operation(child)
                .filter(Operations::isCancellable)
                .map(_ -> Operations.cancel(change, child, options.service()));
    }

    private void recordFinished(Operation operation) {
        Counter.builder("holdfast.operations")
                .description("Finished operations")
                .tag("type", operation.type().toLowerCase(Locale.ROOT))
                .tag("state", operation.state().name().toLowerCase(Locale.ROOT))
                .register(meters)
                .increment();
    }

    private void recordAttempt(OperationStep step) {
        step.startedAt()
                .ifPresent(start -> Timer.builder("holdfast.operations.step.duration")
                        .description("Duration of steps that started and finished")
                        .tag("step", step.kind())
                        .tag("state", step.state().name().toLowerCase(Locale.ROOT))
                        .register(meters)
                        .record(Duration.between(start, step.endedAt().orElseThrow())));
    }

    /** One operation during one grant of its lease. */
    private final class Run<A> {

        private final OperationId id;
        private final OperationHandler<A> handler;
        private final long fencingToken;
        private @Nullable Instant observedSince;

        Run(OperationId id, OperationHandler<A> handler, long fencingToken) {
            this.id = id;
            this.handler = handler;
            this.fencingToken = fencingToken;
        }

        void tick(ReconcileContext context) {
            try {
                OperationDecision<A> decision = context.commit(
                        store.read(this::decide), OperationDecision::hasChanges, this::decide, (change, next) -> {
                            change.recordAll(next.journal());
                            Operation stored = change.put(next.operation());
                            if (stored.state().isFinal()) {
                                handler.onEnd(change, stored);
                            }
                        });
                decision.journal().forEach(entry -> log.info("operation {}: {}", id, entry.message()));
                decision.endedAttempts().forEach(OperationEngine.this::recordAttempt);
                if (decision.hasChanges() && decision.operation().state().isFinal()) {
                    recordFinished(decision.operation());
                }
                decision.actions().forEach(action -> handler.start(action, decision.now()));
                decision.childrenToCancel().forEach(child -> context.changeStore(change -> cancelChild(change, child)));
                decision.childrenToStart().forEach((child, definition) -> startChild(context, child, definition));
            } catch (StoreUnavailableException e) {
                observedSince = null;
                throw e;
            }
        }

        private OperationDecision<A> decide(StateView view) {
            Instant now = view.now();
            observedSince = Objects.requireNonNullElse(observedSince, now);
            OperationDecider.Input input = new OperationDecider.Input(
                    Operations.require(view, id),
                    now,
                    observedSince,
                    options.resumeGrace(),
                    view::operation,
                    options.service());
            return OperationDecider.decide(input, graph -> handler.observe(view, graph));
        }

        /** Checks the locks in a read first, so that a waiting step does not delay other writers on every tick. */
        private void startChild(ReconcileContext context, OperationId child, OperationDefinition definition) {
            Function<StateView, Boolean> canStart =
                    view -> view.operation(child).isEmpty()
                            && Operations.lockHolder(view, definition.locks()).isEmpty();
            context.commit(
                    store.read(canStart),
                    Boolean::booleanValue,
                    canStart,
                    (change, _) -> Operations.start(
                            change,
                            child,
                            definition,
                            Optional.of(id),
                            Operations.require(change, id).startedBy()));
        }
    }
}
