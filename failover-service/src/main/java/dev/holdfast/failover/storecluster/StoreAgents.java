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
import java.time.Duration;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongSupplier;

/** Observes and commands the agents of the store's nodes. Thread-safe. */
public final class StoreAgents implements AutoCloseable {

    /** The value of {@code holdfast.agent.cluster} on the store's nodes. */
    public static final ClusterId CLUSTER = ClusterId.STORE;

    /** Older reports are ignored, so that a replica does not undo what another has decided on newer ones. */
    private static final Duration MAX_REPORT_AGE = Duration.ofSeconds(10);

    /** Standbys keep streaming from a server whose postmaster hangs, so only its agent can detect that. */
    private static final Duration HUNG_AFTER = Duration.ofSeconds(5);

    private final List<Member> members;
    private final NodeAddresses addresses;
    private final InstantSource clock;
    private final AgentStatusPoller poller;
    private final AgentCommandDispatcher dispatcher;
    private final Map<NodeId, Duration> unresponsiveSince = new HashMap<>();

    private volatile Runnable onChange = () -> {};
    private volatile Optional<WriteVerification> verification = Optional.empty();

    public StoreAgents(
            List<Member> members,
            NodeAddresses addresses,
            FailoverClients clients,
            Duration pollInterval,
            InstantSource clock,
            LongSupplier nanoClock) {
        this.members = List.copyOf(members);
        this.addresses = addresses;
        this.clock = clock;
        this.poller = new AgentStatusPoller(CLUSTER, clients.agents(), pollInterval, nanoClock, () -> onChange.run());
        this.dispatcher = new AgentCommandDispatcher(CLUSTER, clients.agents(), poller, clients.executor(), nanoClock);
    }

    /** Polls the agents from now on, and returns whether each has responded or is overdue. */
    boolean track(long epoch, Runnable listener) {
        onChange = listener;
        poller.track(addresses.agents(), epoch);
        return poller.hasPolledAllNodes();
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
