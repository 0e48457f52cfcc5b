package dev.holdfast.health.observer;

import dev.holdfast.health.dependency.DependencyEvaluator;
import dev.holdfast.health.isolation.IsolationSettings;
import dev.holdfast.health.probe.CheckTarget;
import dev.holdfast.health.probe.ProbeMetrics;
import dev.holdfast.health.probe.ProbeScheduler;
import dev.holdfast.health.probe.Prober;
import dev.holdfast.health.publication.OpinionMetrics;
import dev.holdfast.health.publication.OpinionPublisher;
import dev.holdfast.health.verdict.ObserverAssignment;
import dev.holdfast.health.watch.OpinionListener;
import dev.holdfast.health.watch.OpinionTracker;
import dev.holdfast.health.watch.RestoredState;
import dev.holdfast.model.alert.Signal;
import dev.holdfast.model.check.HealthCheck;
import dev.holdfast.model.health.Observer;
import dev.holdfast.model.health.ObserverId;
import dev.holdfast.model.health.Opinion;
import dev.holdfast.model.health.ProbeResult;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.id.RegionId;
import dev.holdfast.model.id.Revision;
import dev.holdfast.model.state.ClusterState;
import dev.holdfast.model.topology.Node;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.Tags;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import reactor.core.Disposable;
import reactor.core.Disposables;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Scheduler;

/** A running observer. Checks the nodes in the topology, forms opinions, and publishes them. */
final class ObserverRuntime implements OpinionListener, Disposable {

    private static final int SECRET_RELOAD_SECONDS = 2;

    private final OpinionTracker tracker;
    private final ProbeScheduler scheduler;
    private final OpinionPublisher publisher;
    private final HeartbeatLoop heartbeat;
    private final ObserverId self;
    private final Prober prober;
    private final MultiGauge downNodes;
    private final CheckResolver resolver;
    private final Scheduler reloads;
    private final Disposable.Swap reload = Disposables.swap();
    private List<Observer> observers = List.of();
    private Map<NodeId, Revision> versions = Map.of();
    private Optional<ClusterState> topology = Optional.empty();
    private Map<ClusterId, HealthCheck> checks = Map.of();
    private volatile Map<NodeId, CheckTarget> targets = Map.of();

    ObserverRuntime(
            ObserverSettings self, IsolationSettings isolation, ObserverContext context, RestoredState restored) {
        this.self = self.id();
        this.prober = context.prober();
        this.resolver = new CheckResolver(context.secrets());
        this.reloads = context.heartbeats();
        this.tracker = new OpinionTracker(self.id(), isolation, context.clock(), this, restored);
        this.scheduler = new ProbeScheduler(
                context.prober(),
                tracker,
                context.checkLoop(),
                context.nanoClock(),
                context.clock(),
                context.random(),
                new ProbeMetrics(context.meters()));
        this.publisher = new OpinionPublisher(
                self.id(),
                context.store(),
                tracker,
                context.publishing(),
                context.clock(),
                new OpinionMetrics(context.meters()),
                restored);
        this.heartbeat =
                new HeartbeatLoop(self, context.registry(), publisher, this::updateObservers, context.heartbeats());
        this.downNodes = MultiGauge.builder("holdfast.health.down")
                .description("Nodes in a region that this observer considers DOWN")
                .register(context.meters());
        registerGauges(context.meters());
    }

    void start() {
        scheduler.start();
        heartbeat.start();
    }

    /** Starts checking the nodes in this state that are assigned to this observer. Called in revision order. */
    synchronized void applyState(ClusterState state) {
        tracker.setDependencies(DependencyEvaluator.evaluate(state));
        topology = Optional.of(state);
        applyChecks(state, resolver.resolve(state));
        if (resolver.hasSeenReference() && reload.get() == null) {
            reload.update(reloads.schedulePeriodically(
                    this::reloadSecrets, SECRET_RELOAD_SECONDS, SECRET_RELOAD_SECONDS, TimeUnit.SECONDS));
        }
        Map<NodeId, Revision> latest = nodes(state).collect(Collectors.toUnmodifiableMap(Node::id, Node::version));
        // If a node is deleted and redeclared between two reads of the feed, only its version shows it. The store has
        // then lost the published opinion, even if other observers have since produced a verdict.
        publisher.onNodesRedeclared(latest.entrySet().stream()
                .filter(node -> !node.getValue().equals(versions.get(node.getKey())))
                .map(Map.Entry::getKey)
                .collect(Collectors.toUnmodifiableSet()));
        versions = latest;
        downNodes.register(
                nodes(state)
                        .map(Node::region)
                        .distinct()
                        .<MultiGauge.Row<?>>map(region -> MultiGauge.Row.of(
                                Tags.of("region", region.value()),
                                tracker,
                                source -> countDownNodes(source, state, region)))
                        .toList(),
                true);
    }

    private synchronized void reloadSecrets() {
        topology.ifPresent(state -> {
            Map<ClusterId, HealthCheck> latest = resolver.resolve(state);
            if (!latest.equals(checks)) {
                applyChecks(state, latest);
            }
        });
    }

    private void applyChecks(ClusterState state, Map<ClusterId, HealthCheck> latest) {
        checks = latest;
        targets = CheckTarget.allIn(state, latest);
        scheduler.setTargets(assignedTargets());
    }

    private static Stream<Node> nodes(ClusterState state) {
        return state.clusters().values().stream().flatMap(snapshot -> snapshot.nodes().stream());
    }

    /** Counts when the metric is read, rather than on every state change. */
    private static long countDownNodes(OpinionTracker tracker, ClusterState state, RegionId region) {
        return nodes(state)
                .filter(node -> node.region().equals(region))
                .filter(node -> tracker.currentOpinion(node.id())
                        .filter(source -> source.is(Opinion.DOWN))
                        .isPresent())
                .count();
    }

    private synchronized void updateObservers(List<Observer> current) {
        observers = current;
        // The heartbeat may arrive before the topology, and an empty target list would withdraw all stored opinions.
        if (topology.isPresent()) {
            scheduler.setTargets(assignedTargets());
        }
    }

    private Map<NodeId, CheckTarget> assignedTargets() {
        Predicate<NodeId> assigned = ObserverAssignment.assignedTo(self, observers);
        return targets.entrySet().stream()
                .filter(target -> assigned.test(target.getKey()))
                .collect(Collectors.toUnmodifiableMap(Map.Entry::getKey, Map.Entry::getValue));
    }

    Optional<CheckTarget> target(NodeId node) {
        return Optional.ofNullable(targets.get(node));
    }

    /** Checks the node now, even if it is assigned only to other observers. Empty if the node is unknown. */
    Mono<ProbeResult> checkNow(NodeId node) {
        return scheduler
                .checkNow(node)
                .switchIfEmpty(Mono.justOrEmpty(targets.get(node)).flatMap(prober::probeOnNewConnection));
    }

    List<Signal> signals() {
        return resolver.signals();
    }

    OpinionTracker tracker() {
        return tracker;
    }

    ProbeScheduler scheduler() {
        return scheduler;
    }

    @Override
    public void opinionChanged(NodeId node) {
        publisher.onOpinionChanged(node);
    }

    @Override
    public void isolationChanged() {
        publisher.onIsolationChanged();
    }

    @Override
    public void requestUrgentChecks(Set<NodeId> nodes) {
        scheduler.checkUrgently(nodes);
    }

    @Override
    public void requestRechecks(Set<NodeId> nodes) {
        scheduler.requestEarlyChecks(nodes);
    }

    @Override
    public void dispose() {
        reload.dispose();
        heartbeat.dispose();
        scheduler.dispose();
        publisher.dispose();
    }

    private void registerGauges(MeterRegistry meters) {
        for (Opinion opinion : Opinion.values()) {
            Gauge.builder("holdfast.health.opinions", tracker, source -> source.count(opinion))
                    .description("Nodes that this observer considers up or down; compare observers instead of summing")
                    .tag("opinion", opinion.name().toLowerCase(Locale.ROOT))
                    .register(meters);
        }
        Gauge.builder(
                        "holdfast.health.isolated",
                        tracker,
                        source -> source.isolation().isolated() ? 1 : 0)
                .description("1 while this observer considers itself isolated and does not vote, otherwise 0")
                .register(meters);
        Gauge.builder("holdfast.health.publish.backlog", publisher, OpinionPublisher::backlogSize)
                .description("Nodes whose opinion is waiting to be published")
                .register(meters);
    }
}
