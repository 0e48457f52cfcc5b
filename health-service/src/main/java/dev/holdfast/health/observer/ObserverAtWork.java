package dev.holdfast.health.observer;

import dev.holdfast.health.dependency.Dependencies;
import dev.holdfast.health.isolation.IsolationSettings;
import dev.holdfast.health.probe.CheckTarget;
import dev.holdfast.health.probe.ProbeMetrics;
import dev.holdfast.health.probe.ProbeScheduler;
import dev.holdfast.health.probe.Prober;
import dev.holdfast.health.publication.OpinionPublisher;
import dev.holdfast.health.publication.PublicationMetrics;
import dev.holdfast.health.verdict.Panel;
import dev.holdfast.health.watch.FormerLife;
import dev.holdfast.health.watch.OpinionListener;
import dev.holdfast.health.watch.Watch;
import dev.holdfast.model.health.Observer;
import dev.holdfast.model.health.ObserverId;
import dev.holdfast.model.health.Opinion;
import dev.holdfast.model.health.ProbeResult;
import dev.holdfast.model.journal.Revision;
import dev.holdfast.model.state.ClusterState;
import dev.holdfast.model.topology.Node;
import dev.holdfast.model.topology.NodeId;
import dev.holdfast.model.topology.RegionId;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.Tags;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import reactor.core.Disposable;
import reactor.core.publisher.Mono;

/** One observer: checks what the topology names, holds opinions, and publishes them. */
final class ObserverAtWork implements OpinionListener, Disposable {

    private final Watch watch;
    private final ProbeScheduler checks;
    private final OpinionPublisher publisher;
    private final Heartbeat heartbeat;
    private final ObserverId self;
    private final Prober prober;
    private final MultiGauge down;
    private List<Observer> observers = List.of();
    private Map<NodeId, Revision> versions = Map.of();
    private boolean knowsTopology;
    private volatile Map<NodeId, CheckTarget> targets = Map.of();

    ObserverAtWork(ObserverSettings self, IsolationSettings isolation, Surroundings world, FormerLife former) {
        this.self = self.id();
        this.prober = world.prober();
        this.watch = new Watch(self.id(), isolation, world.clock(), this, former);
        this.checks = new ProbeScheduler(
                world.prober(),
                watch,
                world.checkLoop(),
                world.nanoClock(),
                world.clock(),
                world.random(),
                new ProbeMetrics(world.meters()));
        this.publisher = new OpinionPublisher(
                self.id(),
                world.store(),
                watch,
                world.publishing(),
                world.clock(),
                new PublicationMetrics(world.meters()),
                former);
        this.heartbeat = new Heartbeat(self, world.registry(), publisher, this::shareAmong, world.heartbeats());
        this.down = MultiGauge.builder("holdfast.health.down")
                .description("Nodes of a region that this observer holds down")
                .register(world.meters());
        registerGauges(world.meters());
    }

    void start() {
        checks.start();
        heartbeat.start();
    }

    /** Checks what this state names from now on, as far as it is this observer's share. Called in order of revisions. */
    synchronized void follow(ClusterState state) {
        watch.depending(Dependencies.of(state));
        targets = CheckTarget.allIn(state);
        knowsTopology = true;
        checks.follow(share());
        Map<NodeId, Revision> newest = nodes(state).collect(Collectors.toUnmodifiableMap(Node::id, Node::version));
        // A node deleted and declared anew between two looks at the feed has only its version to show for it. The
        // store has then lost what was published of it, whether or not other observers have brought about a verdict
        // since.
        publisher.declaredAnew(newest.entrySet().stream()
                .filter(node -> !node.getValue().equals(versions.get(node.getKey())))
                .map(Map.Entry::getKey)
                .collect(Collectors.toUnmodifiableSet()));
        versions = newest;
        down.register(
                nodes(state)
                        .map(Node::region)
                        .distinct()
                        .<MultiGauge.Row<?>>map(region -> MultiGauge.Row.of(
                                Tags.of("region", region.value()), watch, held -> countDown(held, state, region)))
                        .toList(),
                true);
    }

    private static Stream<Node> nodes(ClusterState state) {
        return state.clusters().values().stream().flatMap(members -> members.nodes().stream());
    }

    /** Counts when somebody reads the metric, and not at each change of the state. */
    private static long countDown(Watch watch, ClusterState state, RegionId region) {
        return nodes(state)
                .filter(node -> node.region().equals(region))
                .filter(node -> watch.held(node.id())
                        .filter(held -> held.is(Opinion.DOWN))
                        .isPresent())
                .count();
    }

    private synchronized void shareAmong(List<Observer> present) {
        observers = present;
        // To check nothing means to give up what the store has of this observer, and the heartbeat may well come first.
        if (knowsTopology) {
            checks.follow(share());
        }
    }

    private Map<NodeId, CheckTarget> share() {
        Predicate<NodeId> watched = Panel.watchedBy(self, observers);
        return targets.entrySet().stream()
                .filter(target -> watched.test(target.getKey()))
                .collect(Collectors.toUnmodifiableMap(Map.Entry::getKey, Map.Entry::getValue));
    }

    boolean knows(NodeId node) {
        return targets.containsKey(node);
    }

    /** Checks the node now, also if it is only others' to watch. Empty when there is no such node. */
    Mono<ProbeResult> checkNow(NodeId node) {
        return checks.checkNow(node)
                .switchIfEmpty(Mono.justOrEmpty(targets.get(node)).flatMap(prober::probeAnew));
    }

    Watch watch() {
        return watch;
    }

    ProbeScheduler checks() {
        return checks;
    }

    @Override
    public void opinionChanged(NodeId node) {
        publisher.opinionChanged(node);
    }

    @Override
    public void isolationChanged() {
        publisher.isolationChanged();
    }

    @Override
    public void lookAround(Set<NodeId> nodes) {
        checks.lookAt(nodes);
    }

    @Override
    public void lookAgain(Set<NodeId> nodes) {
        checks.hint(nodes);
    }

    @Override
    public void dispose() {
        heartbeat.dispose();
        checks.dispose();
        publisher.dispose();
    }

    private void registerGauges(MeterRegistry meters) {
        for (Opinion opinion : Opinion.values()) {
            Gauge.builder("holdfast.health.opinions", watch, held -> held.count(opinion))
                    .description("Nodes of which this observer holds this opinion")
                    .tag("opinion", opinion.name().toLowerCase(Locale.ROOT))
                    .register(meters);
        }
        Gauge.builder(
                        "holdfast.health.isolated",
                        watch,
                        held -> held.isolation().isolated() ? 1 : 0)
                .description("Whether this observer believes itself cut off")
                .register(meters);
        Gauge.builder("holdfast.health.publish.backlog", publisher, OpinionPublisher::backlog)
                .description("Nodes whose opinion waits to be published")
                .register(meters);
    }
}
