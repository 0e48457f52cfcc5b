package dev.holdfast.failover.storecluster;

import dev.holdfast.api.json.DocumentRewriter;
import dev.holdfast.api.json.HoldfastJson;
import dev.holdfast.api.problem.ProblemCode;
import dev.holdfast.api.problem.ProblemException;
import dev.holdfast.failover.primary.api.FailoverCommands.RequestTemplate;
import dev.holdfast.failover.promotion.BootstrapDecision;
import dev.holdfast.failover.promotion.FailoverDecider;
import dev.holdfast.failover.promotion.FailoverDecision;
import dev.holdfast.failover.promotion.model.OperatorRequest;
import dev.holdfast.failover.storecluster.consensus.ConsensusException;
import dev.holdfast.failover.storecluster.consensus.ConsensusRegister;
import dev.holdfast.failover.storecluster.decision.StoreEvent;
import dev.holdfast.failover.storecluster.decision.StoreObservation;
import dev.holdfast.failover.storecluster.decision.StoreRecord;
import dev.holdfast.failover.storecluster.decision.StoreStatus;
import dev.holdfast.model.alert.Signal;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.replication.FailoverPhase;
import dev.holdfast.model.replication.PrimaryRecord;
import dev.holdfast.model.replication.Rejection;
import dev.holdfast.platform.reconciler.ControllerOptions;
import dev.holdfast.platform.reconciler.ReconcileContext;
import dev.holdfast.platform.reconciler.Reconciler;
import dev.holdfast.platform.signal.SignalSource;
import dev.holdfast.platform.web.WriteRequest;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/**
 * Reconciles the primary of the store cluster without using the store. Thread-safe.
 *
 * <p>Every replica runs this reconciler, so no lease has to expire before a failover. A decision is stored by
 * compare-and-set before its commands are sent. A replica that finds another replica's decision leaves the next step to
 * that replica for a short time.
 */
public final class StoreReconciler implements Reconciler<ClusterId>, SignalSource {

    static final String ACTOR = "failover-service";

    private static final Logger log = LoggerFactory.getLogger(StoreReconciler.class);

    private static final Duration TICK_INTERVAL = Duration.ofMillis(200);

    /** How often an idle replica reads the record. This also finds a failed etcd member before a failover needs it. */
    private static final Duration REFRESH_INTERVAL = Duration.ofSeconds(1);

    /** After this time, every report that is still fresh is newer than the other replica's decision. */
    private static final Duration TAKEOVER_DELAY =
            StoreObservation.POLICY.timing().freshness();

    /** During an upgrade, an older replica must read what a newer one writes. */
    private static final JsonMapper JSON = HoldfastJson.tolerantMapper();

    private static final DocumentRewriter REWRITER = new DocumentRewriter(JSON);

    private final ConsensusRegister register;
    private final StoreAgents agents;
    private final LongSupplier nanoClock;
    private final FailoverDecider decider = new FailoverDecider();

    /** Fair, so that requests get their turn while every reconciliation waits for the consensus system. */
    private final ReentrantLock lock = new ReentrantLock(true);

    private volatile Optional<StoreRecord> record = Optional.empty();
    private volatile Optional<String> consensusError = Optional.of("the record has not been read yet");
    private String version = "";
    private Optional<String> storedJson = Optional.empty();
    private long refreshAt;
    private long takeOverAt;
    private String lastWarning = "";

    public StoreReconciler(ConsensusRegister register, StoreAgents agents, LongSupplier nanoClock) {
        this.register = register;
        this.agents = agents;
        this.nanoClock = nanoClock;
        this.refreshAt = nanoClock.getAsLong();
    }

    @Override
    public ControllerOptions options() {
        return new ControllerOptions("store-primary", 1, REFRESH_INTERVAL, TICK_INTERVAL, REFRESH_INTERVAL);
    }

    @Override
    public Set<ClusterId> keys() {
        return Set.of(StoreAgents.CLUSTER);
    }

    @Override
    public Optional<String> leaseName(ClusterId cluster) {
        return Optional.empty();
    }

    @Override
    public Duration reconcile(ClusterId cluster, ReconcileContext context) {
        long epoch = record.map(known -> known.primary().fencingToken().epoch()).orElse(0L);
        boolean polled = agents.track(epoch, context.waker());
        boolean idle = false;
        lock.lock();
        try {
            if (consensusError.isPresent() || nanoClock.getAsLong() - refreshAt >= 0) {
                refresh();
            }
            if (polled && nanoClock.getAsLong() - takeOverAt >= 0) {
                StoreObservation observation = agents.observe();
                if (record.isPresent()) {
                    idle = advance(record.get(), observation);
                } else {
                    bootstrap(observation);
                }
            }
        } catch (ConsensusException e) {
            if (consensusError.isEmpty() || lastWarning.isEmpty()) {
                warn("The store cannot fail over: " + e.getMessage());
            }
            consensusError = Optional.of(String.valueOf(e.getMessage()));
            return context.backOff();
        } finally {
            lock.unlock();
        }
        return idle && !agents.hasLateNodes() ? REFRESH_INTERVAL : TICK_INTERVAL;
    }

    /** Returns what this replica knows, without blocking. The record can be one second old. */
    public StoreStatus status() {
        return statusOf(record);
    }

    @Override
    public List<Signal> signals() {
        return status().signals();
    }

    /**
     * Applies an operator's request, and returns the resulting status. The next reconciliation sends the commands.
     *
     * @throws ProblemException with {@code no-primary} if the store has none yet, with {@code failover-rejected} if the
     *     request is rejected, with {@code stale-version} or {@code already-exists} if a precondition fails, or with
     *     {@code service-unavailable} if the consensus system is unavailable
     */
    public StoreStatus submit(RequestTemplate template, WriteRequest write) {
        lock.lock();
        try {
            refresh();
            StoreRecord current = record.orElseThrow(() -> new ProblemException(
                    ProblemCode.NO_PRIMARY, "The store has no primary yet; `holdfast store` shows the reason."));
            StoreRecord next = applyRequest(current, template, write);
            if (!write.dryRun() && !next.equals(current) && !commit(next)) {
                throw ProblemException.rejected(new Rejection(
                        Rejection.Code.OPERATION_IN_PROGRESS,
                        "another replica has just changed the record; try again"));
            }
            agents.wake();
            return statusOf(Optional.of(next));
        } catch (ConsensusException e) {
            throw new ProblemException(
                    ProblemCode.SERVICE_UNAVAILABLE,
                    "The consensus system is unavailable: " + e.getMessage()
                            + ". Check `holdfast store` before you try again.");
        } finally {
            lock.unlock();
        }
    }

    private StoreRecord applyRequest(StoreRecord current, RequestTemplate template, WriteRequest write) {
        OperatorRequest request = template.factory()
                .apply(template.epoch().orElse(current.primary().fencingToken().epoch()));
        Optional<String> identity =
                write.idempotencyKey().map(key -> request.operator() + " " + write.target() + " " + key);
        if (identity.isPresent() && identity.equals(current.lastRequest())) {
            return current;
        }
        write.preconditions().require("the store's primary", Optional.of(current.version()));
        StoreObservation observation = agents.observe();
        FailoverDecision decision =
                decider.decide(observation.toSnapshot(current.primary()).withRequest(Optional.of(request)));
        if (decision.rejection().isPresent()) {
            throw ProblemException.rejected(decision.rejection().get());
        }
        return current.after(decision, request.operator(), observation.now()).withRequest(identity);
    }

    private StoreStatus statusOf(Optional<StoreRecord> known) {
        return new StoreStatus(register.location(), consensusError, known, agents.observe());
    }

    /** Returns whether the cluster is steady, and there was nothing to do. */
    private boolean advance(StoreRecord current, StoreObservation observation) {
        // A replica that is cut off from the nodes would only record timeouts and obstacles that others do not have.
        if (!observation.canDecide(current.primary())) {
            return false;
        }
        FailoverDecision decision =
                decider.decide(observation.toSnapshot(current.primary()).withVerification(agents.verification()));
        boolean isCurrent = decision.hasChanges()
                ? commit(current.after(decision, ACTOR, observation.now()))
                : decision.commands().isEmpty() || !refresh();
        if (isCurrent) {
            decision.commands().forEach(agents::dispatch);
        }
        return current.primary().phase() == FailoverPhase.STEADY
                && !decision.hasChanges()
                && decision.commands().isEmpty();
    }

    private void bootstrap(StoreObservation observation) {
        BootstrapDecision decision = observation.decideBootstrap();
        if (decision instanceof BootstrapDecision.Adopt(PrimaryRecord primary)) {
            commit(StoreRecord.bootstrap(primary, ACTOR, observation.now()));
        } else if (decision instanceof BootstrapDecision.Wait(String reason)) {
            warn("The store has no primary yet: " + reason);
        } else if (!refresh()) {
            // The command takes its fencing token from the reports, so they must predate any record.
            decision.command(StoreObservation.PARAMETERS).ifPresent(agents::dispatch);
        }
    }

    /** Stores the record. Returns false, and reads the current one, if another replica was faster. */
    private boolean commit(StoreRecord next) {
        String json = storedJson
                .map(stored -> REWRITER.rewrite(stored, next, StoreRecord.class))
                .orElseGet(() -> JSON.writeValueAsString(next));
        Optional<String> written = register.compareAndSet(version, json);
        if (written.isEmpty()) {
            refresh();
            return false;
        }
        List<StoreEvent> logged = record.map(StoreRecord::events).orElse(List.of());
        next.events().stream()
                .filter(event -> !logged.contains(event))
                .forEach(event -> log.info("{}: {} ({})", StoreAgents.CLUSTER, event.message(), event.type()));
        version = written.get();
        storedJson = Optional.of(json);
        record = Optional.of(next);
        takeOverAt = nanoClock.getAsLong();
        return true;
    }

    /** Reads the record, and returns whether it has changed. */
    private boolean refresh() {
        ConsensusRegister.Entry entry = register.read();
        boolean changed = !entry.version().equals(version);
        if (changed) {
            record = entry.value().map(this::parse);
            version = entry.version();
            storedJson = entry.value();
            takeOverAt = nanoClock.getAsLong() + TAKEOVER_DELAY.toNanos();
        }
        if (consensusError.isPresent()) {
            log.info("The {} is available", register.location());
            consensusError = Optional.empty();
            lastWarning = "";
        }
        refreshAt = nanoClock.getAsLong() + REFRESH_INTERVAL.toNanos();
        return changed;
    }

    private StoreRecord parse(String json) {
        try {
            return JSON.readValue(json, StoreRecord.class);
        } catch (JacksonException e) {
            throw new ConsensusException("the " + register.location() + " does not contain a record of the store", e);
        }
    }

    private void warn(String message) {
        if (!message.equals(lastWarning)) {
            log.warn("{}", message);
            lastWarning = message;
        }
    }
}
