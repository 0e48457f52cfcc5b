package dev.holdfast.failover.storecluster;

import dev.holdfast.failover.agent.AgentCommandDispatcher;
import dev.holdfast.failover.agent.AgentStatusPoller;
import dev.holdfast.failover.agent.NodeAddresses;
import dev.holdfast.failover.primary.FailoverClients;
import dev.holdfast.failover.promotion.model.FailoverSnapshot.WriteVerification;
import dev.holdfast.failover.promotion.model.Member;
import dev.holdfast.failover.promotion.model.NodeCommand;
import dev.holdfast.failover.promotion.model.NodeObservation;
import dev.holdfast.failover.storecluster.decision.StoreObservation;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.replication.ServerState;
import dev.holdfast.platform.reconciler.ControllerOptions;
import dev.holdfast.platform.reconciler.ReconcileContext;
import dev.holdfast.platform.reconciler.Reconciler;
import java.time.Duration;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * Observes and commands the agents of the store's nodes. It has its own controller, so that waiting for the consensus
 * system never delays the detection of a lost site. Thread-safe.
 */
public final class StoreAgents implements Reconciler<ClusterId>, AutoCloseable {

    /** The value of {@code holdfast.agent.cluster} on the store's nodes. */
    public static final ClusterId CLUSTER = ClusterId.STORE;

    /** Older reports are ignored, so that a replica does not undo what another has decided on newer ones. */
    private static final Duration MAX_REPORT_AGE = Duration.ofSeconds(10);

    /** Standbys keep streaming from a server whose postmaster hangs, so only its agent can detect that. */
    private static final Duration HUNG_AFTER = Duration.ofSeconds(5);

    private static final Duration MAX_TRACK_INTERVAL = Duration.ofMillis(500);

    private final List<Member> members;
    private final NodeAddresses addresses;
    private final InstantSource clock;
    private final AgentStatusPoller poller;
    private final AgentCommandDispatcher dispatcher;
    private final Map<NodeId, Duration> unresponsiveSince = new HashMap<>();

    private final Consumer<List<Member>> onLate;

    private List<Member> late = List.of();
    private volatile long epoch;
    private volatile Runnable onChange = () -> {};
    private volatile Optional<WriteVerification> verification = Optional.empty();

    /** @param onLate receives the nodes whose agents have recently fallen silent, when they change; must not block */
    public StoreAgents(
            List<Member> members,
            NodeAddresses addresses,
            FailoverClients clients,
            Duration pollInterval,
            InstantSource clock,
            LongSupplier nanoClock,
            Consumer<List<Member>> onLate) {
        this.onLate = onLate;
        this.members = List.copyOf(members);
        this.addresses = addresses;
        this.clock = clock;
        this.poller = new AgentStatusPoller(CLUSTER, clients.agents(), pollInterval, nanoClock, () -> onChange.run());
        this.dispatcher = new AgentCommandDispatcher(CLUSTER, clients.agents(), poller, clients.executor(), nanoClock);
    }

    @Override
    public ControllerOptions options() {
        return new ControllerOptions("store-agents", 1, Duration.ofMinutes(1), Duration.ofMinutes(1));
    }

    @Override
    public Set<ClusterId> keys() {
        return Set.of(CLUSTER);
    }

    @Override
    public Optional<String> leaseName(ClusterId cluster) {
        return Optional.empty();
    }

    @Override
    public Duration reconcile(ClusterId cluster, ReconcileContext context) {
        if (trackLateNodes()) {
            wake();
        }
        return poller.untilNextTrack(MAX_TRACK_INTERVAL);
    }

    /** Polls the agents from now on, and returns whether each has responded or is overdue. */
    boolean track(long knownEpoch, Runnable listener) {
        epoch = knownEpoch;
        onChange = listener;
        trackLateNodes();
        return poller.hasPolledAllNodes();
    }

    /** Returns whether the late nodes have changed. */
    private synchronized boolean trackLateNodes() {
        poller.track(addresses.agents(), epoch);
        Set<NodeId> ids = poller.lateNodes();
        List<Member> before = late;
        late = members.stream().filter(member -> ids.contains(member.id())).toList();
        if (!late.equals(before)) {
            onLate.accept(late);
        }
        return !late.equals(before);
    }

    synchronized boolean hasLateNodes() {
        return !late.isEmpty();
    }

    /** Calls the listener of {@link #track}. */
    void wake() {
        onChange.run();
    }

    synchronized StoreObservation observe() {
        Map<NodeId, NodeObservation> reports = new HashMap<>(poller.reports());
        reports.values().removeIf(report -> report.age().compareTo(MAX_REPORT_AGE) > 0);
        unresponsiveSince.keySet().retainAll(reports.keySet());
        Set<NodeId> hung = new HashSet<>();
        reports.forEach((node, report) -> {
            Duration uptime = report.clock().reading();
            if (report.postgres() != ServerState.UP) {
                unresponsiveSince.remove(node);
            } else if (uptime.minus(unresponsiveSince.computeIfAbsent(node, _ -> uptime))
                            .abs()
                            .compareTo(HUNG_AFTER)
                    >= 0) {
                hung.add(node);
            }
        });
        return new StoreObservation(clock.instant().truncatedTo(ChronoUnit.MILLIS), members, reports, hung);
    }

    /** Returns the result of the last test write that this replica requested. */
    Optional<WriteVerification> verification() {
        return verification;
    }

    void dispatch(NodeCommand command) {
        dispatcher.dispatch(command, addresses, (succeeded, detail) -> {
            if (command instanceof NodeCommand.Verify) {
                verification =
                        Optional.of(new WriteVerification(command.fencingToken().epoch(), succeeded, detail));
            }
        });
    }

    @Override
    public void close() {
        poller.close();
    }
}
