package dev.holdfast.failover.primary.api;

import dev.holdfast.api.agent.AgentReport;
import dev.holdfast.api.problem.ProblemCode;
import dev.holdfast.api.problem.ProblemException;
import dev.holdfast.api.replication.PrimaryView;
import dev.holdfast.api.replication.ReplicationView;
import dev.holdfast.failover.agent.ClusterAgentClient;
import dev.holdfast.failover.agent.ClusterAgentClient.StatusResponses;
import dev.holdfast.failover.agent.NodeAddresses;
import dev.holdfast.failover.primary.PrimaryDecision;
import dev.holdfast.failover.primary.PrimaryDecisionInput;
import dev.holdfast.failover.primary.PrimaryJournal;
import dev.holdfast.failover.primary.ReplicationLag;
import dev.holdfast.failover.promotion.BootstrapDecision;
import dev.holdfast.failover.promotion.FailoverDecider;
import dev.holdfast.failover.promotion.FailoverDecision;
import dev.holdfast.failover.promotion.HookPlanner;
import dev.holdfast.failover.promotion.model.FailoverReadiness;
import dev.holdfast.failover.promotion.model.FailoverSnapshot;
import dev.holdfast.failover.promotion.model.NodeObservation;
import dev.holdfast.failover.promotion.model.OperatorRequest;
import dev.holdfast.failover.promotion.model.StorePlacement;
import dev.holdfast.failover.promotion.safety.NodeDiagnosis;
import dev.holdfast.failover.webhook.SyntheticAgentReports;
import dev.holdfast.model.health.HealthStatus;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.id.RegionId;
import dev.holdfast.model.journal.EventType;
import dev.holdfast.model.postgres.Lsn;
import dev.holdfast.model.replication.ClusterPrimary;
import dev.holdfast.model.replication.FailoverPhase;
import dev.holdfast.model.replication.HookRun;
import dev.holdfast.model.replication.Rejection;
import dev.holdfast.model.replication.ScheduledSwitchover;
import dev.holdfast.model.state.ClusterState.ClusterSnapshot;
import dev.holdfast.model.topology.Node;
import dev.holdfast.platform.store.ClusterStateStore;
import dev.holdfast.platform.store.StateChange;
import dev.holdfast.platform.store.StateView;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.LongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.springframework.stereotype.Component;

/**
 * Handles operator requests and queries about primaries. Any replica can store a request; the replica that owns the
 * cluster then carries it out. Rejections are returned to clients as problem responses.
 */
@Component
public final class FailoverCommands implements PrimaryRequests {

    /** Limits how far ahead a switchover can be scheduled, because operators would forget an older plan. */
    private static final Duration MAX_SCHEDULE_AHEAD = Duration.ofDays(30);

    /** How long late queries are repeated. The response must precede the timeouts of the API proxy and region-service. */
    private static final Duration QUERY_PERIOD = Duration.ofSeconds(15);

    /** The rejections that a missing or outdated report can cause. */
    private static final Set<Rejection.Code> MISSING_REPORT_CODES =
            Set.of(Rejection.Code.PRIMARY_UNHEALTHY, Rejection.Code.TOO_FEW_STANDBYS, Rejection.Code.NO_CANDIDATE);

    private final ClusterStateStore store;
    private final ClusterAgentClient agents;
    private final FailoverDecider decider = new FailoverDecider();
    private volatile boolean isShuttingDown;

    public FailoverCommands(ClusterStateStore store, ClusterAgentClient agents) {
        this.store = store;
        this.agents = agents;
    }

    /**
     * Returns the cluster's primary.
     *
     * @throws ProblemException with {@code cluster-not-found} if the cluster does not exist, or with {@code no-primary}
     *     if it has no primary
     */
    public static ClusterPrimary requirePrimary(StateView view, ClusterId cluster) {
        return requirePrimary(requireActivePassiveCluster(view, cluster));
    }

    private static ClusterPrimary requirePrimary(ClusterSnapshot snapshot) {
        ClusterId cluster = snapshot.cluster().id();
        return snapshot.primary()
                .orElseThrow(() -> new ProblemException(
                        ProblemCode.NO_PRIMARY,
                        "Cluster " + cluster + " has no primary yet; `holdfast describe cluster " + cluster
                                + "` shows the reason."));
    }

    static ClusterSnapshot requireActivePassiveCluster(StateView view, ClusterId cluster) {
        ClusterSnapshot snapshot = view.clusterSnapshot(cluster).orElseThrow(() -> ProblemException.notFound(cluster));
        if (!snapshot.cluster().spec().hasPrimary()) {
            throw new ProblemException(
                    ProblemCode.NO_PRIMARY, "Cluster " + cluster + " has no primary because it is not active-passive.");
        }
        return snapshot;
    }

    /**
     * Returns a PostgreSQL cluster.
     *
     * @throws ProblemException with {@code cluster-not-found} if it does not exist, with {@code no-primary} if it is
     *     not active-passive, or with {@code wrong-kind-of-cluster} if it is of another active-passive type
     */
    public static ClusterSnapshot requirePostgresCluster(StateView view, ClusterId cluster) {
        ClusterSnapshot snapshot = requireActivePassiveCluster(view, cluster);
        if (!snapshot.cluster().spec().hasAgents()) {
            throw new ProblemException(
                    ProblemCode.WRONG_KIND_OF_CLUSTER, "Cluster " + cluster + " is not a PostgreSQL cluster.");
        }
        return snapshot;
    }

    /** Makes this replica reject requests to start a switchover from now on. */
    void rejectSwitchovers() {
        isShuttingDown = true;
    }

    /** Queries the agents of the cluster. This can be slow, so call it outside of store transactions. */
    public StatusResponses queryAgents(ClusterId cluster) {
        ClusterSnapshot snapshot = store.read(view -> requireActivePassiveCluster(view, cluster));
        return agents.queryStatus(NodeAddresses.of(snapshot.nodes()), queryTimeout(snapshot));
    }

    /** Leaves half of the freshness period for the decision that uses the reports. */
    private static Duration queryTimeout(ClusterSnapshot snapshot) {
        return snapshot.cluster()
                .spec()
                .failoverPolicy()
                .orElseThrow()
                .timing()
                .freshness()
                .dividedBy(2);
    }

    /**
     * Queries the agents, and calls {@code transaction} with the work that applies the request. Starts over if the
     * request would be rejected only for lack of reports, and those were late. On a host that is short of CPU time, one
     * slow query says nothing about a node.
     *
     * @param transaction runs the work in a change, and lets its exceptions pass
     */
    <T> T submit(ClusterId cluster, RequestTemplate template, Function<Function<StateChange, Outcome>, T> transaction) {
        RequestTemplate request = template;
        StatusResponses first = queryAgents(cluster);
        for (StatusResponses latest = first; ; latest = queryAgents(cluster)) {
            StatusResponses responses = latest;
            RequestTemplate attempt = request;
            boolean canRepeat = agents.ageOf(first).compareTo(QUERY_PERIOD) < 0;
            try {
                return transaction.apply(change -> applyRequest(change, cluster, responses, attempt, canRepeat));
            } catch (LateReportsException e) {
                // The request must not apply to a primary that has been promoted since it arrived.
                request = new RequestTemplate(Optional.of(e.epoch), template.factory());
            }
        }
    }

    /** Rolls back the transaction of a request that is to be decided again. */
    private static final class LateReportsException extends RuntimeException {

        private static final long serialVersionUID = 1L;

        private final long epoch;

        LateReportsException(long epoch) {
            this.epoch = epoch;
        }
    }

    /** The nodes of a webhook cluster cannot be queried, so their reports are derived from the store. */
    private Map<NodeId, NodeObservation> agentReports(ClusterSnapshot snapshot, StatusResponses responses) {
        if (snapshot.cluster().spec().webhooks().isEmpty()) {
            return agents.toDecisionReports(responses);
        }
        return snapshot.primary()
                .map(stored -> SyntheticAgentReports.fromRecord(snapshot, stored.record()))
                .orElse(Map.of());
    }

    /** The result of a request: the resulting primary state and the rejection, if any. */
    public record Outcome(ClusterPrimary stored, Optional<Rejection> rejection, List<String> warnings) {

        Outcome(ClusterPrimary stored, Optional<Rejection> rejection) {
            this(stored, rejection, List.of());
        }

        static Outcome accepted(ClusterPrimary stored) {
            return new Outcome(stored, Optional.empty());
        }
    }

    /**
     * An operator request whose epoch may still be unresolved.
     *
     * @param epoch the epoch that the operator expects; empty for the current one
     * @param factory creates the request for the resolved epoch
     */
    public record RequestTemplate(Optional<Long> epoch, LongFunction<OperatorRequest> factory) {}

    /**
     * Applies the request, or rejects it without other changes. Both outcomes are journaled.
     *
     * @throws ProblemException with {@code cluster-not-found} or {@code no-primary} as for {@link #requirePrimary}, or
     *     with {@code validation-failed} if the target is not a node of the cluster
     */
    public Outcome applyRequest(
            StateChange change, ClusterId cluster, StatusResponses responses, RequestTemplate template) {
        return applyRequest(change, cluster, responses, template, false);
    }

    private Outcome applyRequest(
            StateChange change,
            ClusterId cluster,
            StatusResponses responses,
            RequestTemplate template,
            boolean canRepeat) {
        ClusterSnapshot snapshot = requireActivePassiveCluster(change, cluster);
        ClusterPrimary stored = requirePrimary(snapshot);
        long epoch = template.epoch().orElse(stored.record().fencingToken().epoch());
        OperatorRequest request = template.factory().apply(epoch);
        request.promotionTarget().ifPresent(target -> requireMember(snapshot, target));
        if (isShuttingDown && request instanceof OperatorRequest.Switchover) {
            String detail = "this replica of failover-service is shutting down; repeat the request";
            return new Outcome(stored, Optional.of(new Rejection(Rejection.Code.OPERATION_IN_PROGRESS, detail)));
        }
        PrimaryDecisionInput input = PrimaryDecisionInput.of(change, snapshot, agentReports(snapshot, responses))
                .withRequest(request);
        FailoverDecision decision = decider.decide(input.toSnapshot(stored));
        if (canRepeat
                && stored.record().phase() == FailoverPhase.STEADY
                && decision.rejection()
                        .map(Rejection::code)
                        .filter(MISSING_REPORT_CODES::contains)
                        .isPresent()
                && agents.ageOf(responses).compareTo(queryTimeout(snapshot)) >= 0) {
            throw new LateReportsException(epoch);
        }
        boolean isStaleRecord = decision.rejection()
                .filter(rejection -> rejection.code() == Rejection.Code.STALE_RECORD)
                .isPresent();
        if (isStaleRecord && request instanceof OperatorRequest.AcknowledgeFlapping acknowledgment) {
            return adoptCurrentPrimary(change, stored, input, acknowledgment);
        }
        if (decision.rejection().isPresent()) {
            // Any other pending transition is left to the replica that owns the cluster.
            PrimaryJournal.recordRejection(change, stored, decision, request.operator());
            return new Outcome(stored, decision.rejection());
        }
        return new Outcome(
                decision.hasChanges() ? PrimaryJournal.store(change, stored, decision, request.operator()) : stored,
                Optional.empty(),
                decider.warnings(input.toSnapshot(stored)));
    }

    /** Replaces a stale record. The operator has confirmed that no other control plane manages the cluster. */
    private Outcome adoptCurrentPrimary(
            StateChange change,
            ClusterPrimary stored,
            PrimaryDecisionInput input,
            OperatorRequest.AcknowledgeFlapping request) {
        String operator = request.operator();
        return switch (input.decideAdoption(request.primary(), change.revision())) {
            case BootstrapDecision.Adopt(var found) -> {
                var adopt =
                        new OperatorRequest.Adopt(stored.record().fencingToken().epoch(), operator, found);
                FailoverDecision decision =
                        decider.decide(input.withRequest(adopt).toSnapshot(stored));
                yield Outcome.accepted(PrimaryJournal.store(change, stored, decision, operator));
            }
            case BootstrapDecision.Wait waiting ->
                reject(change, stored, operator, new Rejection(Rejection.Code.STALE_RECORD, waiting.reason()));
            case BootstrapDecision.Create create ->
                throw new IllegalStateException("Adopting a primary must not create a database: " + create);
            case BootstrapDecision.Start start ->
                throw new IllegalStateException("Adopting a primary must not start a database: " + start);
        };
    }

    /** Applies an internal request. A rejection is returned but not journaled, because the caller retries. */
    @Override
    public Optional<Rejection> submit(ClusterId cluster, OperatorRequest request) {
        StatusResponses responses = queryAgents(cluster);
        Function<StateChange, Outcome> work = change -> applyRequest(
                change, cluster, responses, new RequestTemplate(Optional.of(request.epoch()), epoch -> request));
        Optional<Rejection> rejected = store.dryRun(work).rejection();
        return rejected.isPresent() ? rejected : store.change(work).rejection();
    }

    static void requirePostgresNode(StateView view, ClusterId cluster, NodeId node) {
        if (requirePostgresCluster(view, cluster).nodes().stream().map(Node::id).noneMatch(node::equals)) {
            throw new ProblemException(
                    ProblemCode.NODE_NOT_FOUND, "Node " + node + " does not exist in cluster " + cluster + ".");
        }
    }

    private static void requireMember(ClusterSnapshot snapshot, NodeId target) {
        List<NodeId> nodes = snapshot.nodes().stream().map(Node::id).toList();
        if (!nodes.contains(target)) {
            throw ProblemException.ofField(
                    ProblemCode.VALIDATION_FAILED,
                    "target",
                    "must be a node of cluster " + snapshot.cluster().id() + ": "
                            + nodes.stream().map(NodeId::value).collect(Collectors.joining(", ")) + " (got " + target
                            + ")");
        }
    }

    /**
     * Schedules a switchover or rejects it. Both outcomes are journaled.
     *
     * @throws ProblemException with {@code cluster-not-found} or {@code no-primary} as for {@link #requirePrimary}, or
     *     with {@code validation-failed} if the time or the target is invalid
     */
    public static Outcome scheduleSwitchover(
            StateChange change, ClusterId cluster, SwitchoverRequest request, boolean force, String caller) {
        ClusterPrimary stored = requirePrimary(change, cluster);
        Instant at = request.at().orElseThrow();
        if (!at.isAfter(change.now()) || at.isAfter(change.now().plus(MAX_SCHEDULE_AHEAD))) {
            throw ProblemException.ofField(
                    ProblemCode.VALIDATION_FAILED,
                    "at",
                    "must be in the future and at most " + MAX_SCHEDULE_AHEAD.toDays() + " days after the current time "
                            + change.now() + " (got " + at + ")");
        }
        request.target().ifPresent(target -> requireMember(requireActivePassiveCluster(change, cluster), target));
        Optional<Rejection> rejected = scheduleRejection(stored, request);
        if (rejected.isPresent()) {
            return reject(change, stored, caller, rejected.get());
        }
        ScheduledSwitchover scheduled = new ScheduledSwitchover(
                at,
                stored.record().primaryState().primary(),
                request.target(),
                caller,
                request.reason().orElse(""),
                force ? Optional.of(true) : Optional.empty());
        PrimaryJournal.recordEvent(
                change,
                stored,
                EventType.SWITCHOVER_SCHEDULED,
                caller,
                caller + " scheduled a switchover from " + scheduled.from() + " to "
                        + scheduled.target().map(NodeId::value).orElse("the best standby") + " for " + at
                        + (scheduled.reason().isBlank() ? "" : ": " + scheduled.reason()));
        return Outcome.accepted(change.put(stored.withScheduled(Optional.of(scheduled))));
    }

    private static Outcome reject(StateChange change, ClusterPrimary stored, String caller, Rejection rejection) {
        PrimaryJournal.recordEvent(change, stored, EventType.FAILOVER_REJECTED, caller, rejection.toString());
        return new Outcome(stored, Optional.of(rejection));
    }

    private static Optional<Rejection> scheduleRejection(ClusterPrimary stored, SwitchoverRequest request) {
        long epoch = stored.record().fencingToken().epoch();
        if (request.epoch().filter(requested -> requested != epoch).isPresent()) {
            return Optional.of(new Rejection(
                    Rejection.Code.STALE_EPOCH,
                    "the request is for epoch " + request.epoch().get() + ", but the current epoch is " + epoch));
        }
        if (request.target().equals(Optional.of(stored.record().primaryState().primary()))) {
            return Optional.of(new Rejection(
                    Rejection.Code.NO_CANDIDATE, stored.record().primaryState().primary() + " is already the primary"));
        }
        return stored.scheduled()
                .map(other -> new Rejection(
                        Rejection.Code.OPERATION_IN_PROGRESS,
                        other.by() + " has already scheduled a switchover for " + other.at()
                                + "; cancel it with `holdfast cancel --scheduled-switchover CLUSTER`"));
    }

    static Outcome cancelScheduledSwitchover(StateChange change, ClusterId cluster, String caller) {
        ClusterPrimary stored = requirePrimary(change, cluster);
        Optional<ScheduledSwitchover> scheduled = stored.scheduled();
        if (scheduled.isEmpty()) {
            Rejection rejection = new Rejection(
                    Rejection.Code.NO_FAILOVER_IN_PROGRESS,
                    "no switchover is scheduled; for one that has started, run `holdfast cancel --failover CLUSTER`");
            return reject(change, stored, caller, rejection);
        }
        PrimaryJournal.recordEvent(
                change,
                stored,
                EventType.SWITCHOVER_UNSCHEDULED,
                caller,
                caller + " canceled the switchover scheduled for "
                        + scheduled.get().at());
        return Outcome.accepted(change.put(stored.withScheduled(Optional.empty())));
    }

    /** Pauses automatic failover until {@link #resume}. A running failover continues. */
    public static Outcome pause(StateChange change, ClusterId cluster, String caller, String reason) {
        ClusterPrimary stored = requirePrimary(change, cluster);
        PrimaryJournal.recordEvent(
                change, stored, EventType.FAILOVER_PAUSED, caller, caller + " paused automatic failover: " + reason);
        return Outcome.accepted(
                change.put(stored.withPaused(Optional.of(new ClusterPrimary.Pause(caller, reason, change.now())))));
    }

    public static Outcome resume(StateChange change, ClusterId cluster, String caller) {
        ClusterPrimary stored = requirePrimary(change, cluster);
        if (stored.paused().isEmpty()) {
            return Outcome.accepted(stored);
        }
        PrimaryJournal.recordEvent(
                change, stored, EventType.FAILOVER_RESUMED, caller, caller + " resumed automatic failover");
        return Outcome.accepted(change.put(stored.withPaused(Optional.empty())));
    }

    /** Queries the agents of a PostgreSQL cluster for its replication lag. Call it outside of store transactions. */
    public ReplicationView queryReplication(ClusterId cluster) {
        StatusResponses responses = agents.diagnose(NodeAddresses.of(
                store.read(view -> requirePostgresCluster(view, cluster)).nodes()));
        return store.read(view -> {
            ClusterSnapshot snapshot = requirePostgresCluster(view, cluster);
            NodeId primary =
                    requirePrimary(view, cluster).record().primaryState().primary();
            Map<NodeId, Long> lags = ReplicationLag.bytesByStandby(flushLsns(responses), primary);
            List<ReplicationView.Standby> standbys = snapshot.nodes().stream()
                    .filter(node -> !node.id().equals(primary))
                    .map(node -> new ReplicationView.Standby(
                            node.id(),
                            node.region(),
                            Optional.ofNullable(lags.get(node.id())),
                            Optional.ofNullable(responses.reports().get(node.id()))
                                    .flatMap(report -> report.upstream())
                                    .isPresent()))
                    .toList();
            RegionId region = snapshot.nodes().stream()
                    .filter(node -> node.id().equals(primary))
                    .map(Node::region)
                    .findFirst()
                    .orElseThrow(() -> new ProblemException(
                            ProblemCode.NO_PRIMARY,
                            "The primary of cluster " + cluster + " is no longer one of its nodes."));
            return new ReplicationView(cluster, primary, region, standbys, agentStatuses(snapshot, responses));
        });
    }

    private List<ReplicationView.AgentStatus> agentStatuses(ClusterSnapshot snapshot, StatusResponses responses) {
        Map<NodeId, NodeObservation> observations = agentReports(snapshot, responses);
        return snapshot.nodes().stream()
                .map(Node::id)
                .map(node -> {
                    Optional<AgentReport> report =
                            Optional.ofNullable(responses.reports().get(node));
                    Optional<NodeDiagnosis> diagnosis =
                            NodeDiagnosis.of(node, Optional.ofNullable(observations.get(node)), report.isPresent());
                    String detail = report.flatMap(AgentReport::stateDetail)
                            .or(() -> Optional.ofNullable(responses.errors().get(node)))
                            .map(text -> " (" + text + ")")
                            .orElse("");
                    return new ReplicationView.AgentStatus(
                            node,
                            report.isPresent(),
                            report.map(AgentReport::state),
                            diagnosis.map(found -> found + detail),
                            diagnosis.map(NodeDiagnosis::remedy));
                })
                .toList();
    }

    private static Map<NodeId, Lsn> flushLsns(StatusResponses responses) {
        Map<NodeId, Lsn> flushed = new HashMap<>();
        responses
                .reports()
                .forEach((node, report) ->
                        report.position().ifPresent(position -> flushed.put(node, position.flushed())));
        return flushed;
    }

    /** Queries the agents and assesses a failover. Call it outside of store transactions. */
    public FailoverReadiness assessReadiness(ClusterId cluster) {
        StatusResponses responses = queryAgents(cluster);
        return store.read(view -> decider.readiness(failoverSnapshot(view, cluster, responses)));
    }

    /** Also assesses the loss of each region and zone. */
    FailoverReadiness assessReadiness(ClusterId cluster, Optional<StorePlacement> storePlacement) {
        StatusResponses responses = queryAgents(cluster);
        return store.read(view -> {
            FailoverSnapshot snapshot = failoverSnapshot(view, cluster, responses);
            return decider.readiness(snapshot)
                    .withFailureDomains(decider.siteLosses(snapshot, view.observers(), storePlacement));
        });
    }

    private FailoverSnapshot failoverSnapshot(StateView view, ClusterId cluster, StatusResponses responses) {
        ClusterSnapshot snapshot = requireActivePassiveCluster(view, cluster);
        return PrimaryDecisionInput.of(view, snapshot, agentReports(snapshot, responses))
                .toSnapshot(requirePrimary(view, cluster));
    }

    public ExplanationView explain(ClusterId cluster) {
        StatusResponses responses = queryAgents(cluster);
        return store.read(view -> {
            ClusterSnapshot snapshot = requireActivePassiveCluster(view, cluster);
            PrimaryDecisionInput input = PrimaryDecisionInput.of(view, snapshot, agentReports(snapshot, responses));
            return snapshot.primary()
                    .map(stored -> explain(PrimaryView.of(view.globalPause(), stored), input, stored, responses))
                    .orElseGet(() -> explainBootstrap(input, responses));
        });
    }

    private ExplanationView explain(
            PrimaryView primaryView, PrimaryDecisionInput input, ClusterPrimary stored, StatusResponses responses) {
        PrimaryDecision decided = PrimaryDecision.decide(decider, stored, input);
        FailoverDecision decision = decided.decision();
        return new ExplanationView(
                Optional.of(primaryView),
                stored.record().phase().description(),
                input.healthVerdict(stored.record().primaryState().primary()),
                Stream.concat(
                                decision.events().stream().map(event -> event.message()),
                                describePendingHooks(stored).stream())
                        .toList(),
                decided.commands(input.policy()).stream().map(Object::toString).toList(),
                decision.blockedReason(),
                decider.automaticFailoverRejection(input.toSnapshot(stored)),
                responses.errors(),
                responses.reports());
    }

    private static Optional<String> describePendingHooks(ClusterPrimary stored) {
        return HookPlanner.shouldDeferCommands(stored.record(), stored.hooks())
                ? Optional.of("The switchover is waiting for hooks: "
                        + stored.hooks().runs().stream().map(HookRun::hook).collect(Collectors.joining(", ")))
                : Optional.empty();
    }

    private static ExplanationView explainBootstrap(PrimaryDecisionInput input, StatusResponses responses) {
        BootstrapDecision bootstrapDecision = input.decideBootstrap();
        return new ExplanationView(
                Optional.empty(),
                "the cluster has not been bootstrapped yet",
                HealthStatus.UNKNOWN,
                List.of(bootstrapDecision.toString()),
                bootstrapDecision.command().map(Object::toString).stream().toList(),
                Optional.empty(),
                Optional.empty(),
                responses.errors(),
                responses.reports());
    }
}
