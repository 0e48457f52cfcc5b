package dev.holdfast.health.evidence;

import dev.holdfast.api.NodeHealthView;
import dev.holdfast.api.NodeHealthView.ObserverEvidence;
import dev.holdfast.api.ObserverView;
import dev.holdfast.api.gateway.NodeFailureHint;
import dev.holdfast.health.observer.LocalObserver;
import dev.holdfast.health.opinion.NodeCheckState;
import dev.holdfast.health.verdict.VerdictDecider;
import dev.holdfast.health.verdict.VerdictDecision;
import dev.holdfast.health.verdict.VerdictSnapshot;
import dev.holdfast.model.check.HealthCheck;
import dev.holdfast.model.health.HealthStatus;
import dev.holdfast.model.health.NodeHealth;
import dev.holdfast.model.health.NodeOpinion;
import dev.holdfast.model.health.Observer;
import dev.holdfast.model.health.ObserverId;
import dev.holdfast.model.health.ProbeResult;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.topology.Node;
import dev.holdfast.platform.store.ClusterStateStore;
import dev.holdfast.platform.store.StateView;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.tags.Tag;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.bind.annotation.RestController;

/** Serves verdicts, opinions and their evidence, and accepts hints to check a node again. */
@RestController
@Tag(name = "Health")
record NodeHealthController(ClusterStateStore store, LocalObserver localObserver) {

    @Operation(
            operationId = "getNodeHealth",
            summary = "Get node health",
            description = "Returns the verdict, the decision rule and the evidence of each observer.")
    @GetMapping("/api/v1/nodes/{id}/health")
    NodeHealthView health(@PathVariable NodeId id) {
        return store.read(view -> explain(view, NodeLookup.requireNode(view, id)));
    }

    @Operation(operationId = "listObservers", summary = "List observers")
    @GetMapping("/api/v1/observers")
    List<ObserverView> observers() {
        return store.read(view -> view.observers().stream()
                .map(observer -> new ObserverView(
                        observer.id(),
                        observer.location(),
                        observer.live(),
                        observer.isolated(),
                        observer.canVote(),
                        observer.declaredObservers(),
                        observer.heartbeatAt()))
                .toList());
    }

    @Operation(operationId = "reportFailingRequests", summary = "Report failing requests", description = """
            The observer that receives the hint checks the node immediately, at most once per second. A hint alone \
            never changes a verdict, but one that reports no response lets failed checks count even if the \
            observer suspects its own network.""")
    @PostMapping("/api/v1/nodes/{id}/hints")
    @ResponseStatus(HttpStatus.ACCEPTED)
    void hint(@PathVariable NodeId id, @RequestBody(required = false) @Nullable NodeFailureHint body) {
        // Query the store only for unknown nodes. Hints must be cheap, because most of them arrive during outages.
        if (localObserver.checkType(id).isEmpty()) {
            store.read(view -> NodeLookup.requireNode(view, id));
        }
        localObserver.acceptHint(id, body != null && body.reportsSilence());
    }

    private NodeHealthView explain(StateView view, Node node) {
        List<Observer> observers = view.observers();
        List<NodeOpinion> opinions = view.opinionsOn(node.id());
        Optional<NodeHealth> health = view.health(node.id());
        VerdictDecision decision =
                VerdictDecider.decide(new VerdictSnapshot(node.id(), view.now(), observers, opinions, health));
        HealthCheck check = NodeLookup.healthCheck(view, node);
        HealthRuleExplainer.Context context = new HealthRuleExplainer.Context(
                check,
                localObserver.checkState(node.id()).orElse(NodeCheckState.NEW),
                // This observer knows the exact time if it damps the node itself.
                HealthRuleExplainer.dampedUntil(check, decision.tally(), opinions, view.now())
                        .map(latest -> localObserver.dampedUntil(node.id()).orElse(latest)),
                localObserver.dependencyStatus(node.cluster()));
        HealthStatus status = health.map(NodeHealth::status).orElse(HealthStatus.UNKNOWN);
        Map<ObserverId, NodeOpinion> byObserver =
                opinions.stream().collect(Collectors.toMap(NodeOpinion::observer, Function.identity()));
        return new NodeHealthView(
                node.id(),
                node.cluster(),
                status,
                health.flatMap(NodeHealth::decided),
                health.filter(NodeHealth::degraded).isPresent(),
                health.map(NodeHealth::incarnation).orElse(0L),
                health.map(NodeHealth::since),
                HealthRuleExplainer.describe(decision.tally(), context),
                decision.reason(),
                decision.tally().quorum(),
                HealthRuleExplainer.nextDeadline(status, view.now(), context),
                context.dampedUntil(),
                context.dependencyStatus().unavailable(),
                observers.stream()
                        .map(observer -> evidence(
                                node.id(),
                                observer,
                                decision.tally().voters().contains(observer.id()),
                                Optional.ofNullable(byObserver.get(observer.id()))))
                        .toList());
    }

    private ObserverEvidence evidence(NodeId node, Observer observer, boolean votes, Optional<NodeOpinion> opinion) {
        Optional<ProbeResult> lastProbe =
                observer.id().equals(localObserver.id()) ? localObserver.lastProbe(node) : Optional.empty();
        return new ObserverEvidence(
                observer.id(),
                observer.location(),
                observer.live(),
                observer.isolated(),
                votes,
                opinion.map(NodeOpinion::opinion),
                opinion.map(NodeOpinion::since),
                opinion.map(NodeOpinion::evidence),
                lastProbe);
    }
}
