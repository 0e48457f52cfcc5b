package dev.holdfast.failover.webhook;

import dev.holdfast.failover.promotion.AgentReport;
import dev.holdfast.failover.promotion.AgentReport.Postgres;
import dev.holdfast.failover.promotion.AgentReport.Role;
import dev.holdfast.model.health.HealthStatus;
import dev.holdfast.model.health.NodeHealth;
import dev.holdfast.model.replication.Exposure;
import dev.holdfast.model.replication.Lsn;
import dev.holdfast.model.replication.OrderNumber;
import dev.holdfast.model.replication.Position;
import dev.holdfast.model.replication.PrimaryRecord;
import dev.holdfast.model.replication.Promotable;
import dev.holdfast.model.replication.Synchronous;
import dev.holdfast.model.state.ClusterState;
import dev.holdfast.model.topology.Node;
import dev.holdfast.model.topology.NodeId;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Tells of a service's nodes what agents would tell of databases, from what is known of them: what the hooks answered in this
 * epoch, the observers' verdicts, and the record. What was answered in an older epoch proves nothing; what is not known is
 * assumed only where the record could not be what it is otherwise. Pure.
 */
public final class ServiceReports {

    private static final AgentReport.Clock NO_CLOCK = new AgentReport.Clock("", Duration.ZERO);

    private static final AgentReport.Sender NO_STANDBYS = new AgentReport.Sender(Synchronous.NONE, Lsn.ZERO, Map.of());

    private final ClusterState.Members members;
    private final PrimaryRecord record;
    private final Map<NodeId, LastCall> calls;

    private ServiceReports(ClusterState.Members members, PrimaryRecord record, Map<NodeId, LastCall> calls) {
        this.members = members;
        this.record = record;
        this.calls = calls;
    }

    /** @param calls the newest that has ended of each node; nothing for who has made none */
    public static Map<NodeId, AgentReport> of(
            ClusterState.Members members, PrimaryRecord record, Map<NodeId, LastCall> calls) {
        ServiceReports known = new ServiceReports(members, record, calls);
        Map<NodeId, AgentReport> reports = new HashMap<>();
        members.nodes().stream()
                .map(Node::id)
                .forEach(node -> known.report(node).ifPresent(report -> reports.put(node, report)));
        return reports;
    }

    /** The same for who asks the service nothing: unless something is under way, its standbys count as having rejoined. */
    public static Map<NodeId, AgentReport> byRecord(ClusterState.Members members, PrimaryRecord record) {
        Map<NodeId, LastCall> calls = new HashMap<>();
        if (isAtRest(record)) {
            LastCall rejoined = new LastCall(HookAction.REJOIN, record.number(), true, Duration.ZERO);
            members.nodes().forEach(node -> calls.put(node.id(), rejoined));
        }
        return of(members, record, calls);
    }

    private static boolean isAtRest(PrimaryRecord record) {
        return switch (record.phase()) {
            case STEADY, SUSPECTED, BLOCKED -> true;
            case FENCING, PROMOTING, REPOINTING, VERIFYING, RECOVERING -> false;
        };
    }

    private Optional<AgentReport> report(NodeId node) {
        long epoch = record.number().epoch();
        Optional<LastCall> call = Optional.ofNullable(calls.get(node));
        if (call.filter(last -> last.holds(HookAction.FENCE, epoch)).isPresent()) {
            return Optional.of(
                    report(node, Postgres.FENCED, Role.PRIMARY, call.get().number(), Optional.empty()));
        }
        return node.equals(record.reign().primary()) ? Optional.of(primary(node, call)) : standby(node, call);
    }

    private AgentReport primary(NodeId node, Optional<LastCall> call) {
        long epoch = record.number().epoch();
        Optional<LastCall> promotion = call.filter(last -> last.isAbout(HookAction.PROMOTE, epoch));
        if (promotion.map(LastCall::done).orElseGet(this::isSurelyOfEpoch)) {
            OrderNumber accepted = promotion.map(LastCall::number).orElseGet(record::number);
            return report(node, Postgres.RUNNING, Role.PRIMARY, accepted, Optional.empty());
        }
        OrderNumber older = new OrderNumber(epoch - 1, record.number().step());
        // A designated one that nobody has seen active may be: it is neither a standby nor, yet, a primary.
        Postgres state = record.reign().confirmed() ? Postgres.RUNNING : Postgres.STOPPED;
        return report(node, state, Role.PRIMARY, older, Optional.empty());
    }

    /**
     * Whether the primary has taken the epoch up. In doubt it may have been fenced in vain: then it is told to go on, and another one as
     * soon as it is healthy again; who is down and was never fenced is left alone.
     */
    private boolean isSurelyOfEpoch() {
        return record.reign().confirmed()
                && switch (record.phase()) {
                    case STEADY, VERIFYING, RECOVERING -> true;
                    case SUSPECTED, BLOCKED ->
                        record.handover().isEmpty() && !isHealthy(record.reign().primary());
                    case FENCING, PROMOTING, REPOINTING -> false;
                };
    }

    /** A standby that is well can be promoted; one that isn't is silent, except when it is time to ask it to rejoin. */
    private Optional<AgentReport> standby(NodeId node, Optional<LastCall> call) {
        boolean mustRejoin = members.cluster()
                .settings()
                .webhook()
                .flatMap(HookAction.REJOIN::url)
                .isPresent();
        boolean rejoined = call.filter(
                        last -> last.holds(HookAction.REJOIN, record.number().epoch()))
                .isPresent();
        if (isHealthy(node)) {
            Optional<NodeId> upstream =
                    !mustRejoin || rejoined ? Optional.of(record.reign().primary()) : Optional.empty();
            return Optional.of(report(node, Postgres.RUNNING, Role.STANDBY, record.number(), upstream));
        }
        boolean isSilent =
                !mustRejoin || rejoined || call.filter(LastCall::rests).isPresent();
        return isSilent
                ? Optional.empty()
                : Optional.of(report(node, Postgres.STOPPED, Role.STANDBY, record.number(), Optional.empty()));
    }

    private boolean isHealthy(NodeId node) {
        return members.healthOf(node)
                .map(NodeHealth::status)
                .filter(HealthStatus.HEALTHY::equals)
                .isPresent();
    }

    /** Whoever is promoted opens a history of a higher number than any primary before it, so that none is taken for another. */
    private AgentReport report(
            NodeId node, Postgres state, Role role, OrderNumber accepted, Optional<NodeId> upstream) {
        boolean isNew = role == Role.PRIMARY && !record.reign().confirmed();
        int history = isNew ? record.reign().opened() + 1 : record.reign().timeline();
        return new AgentReport(
                node,
                accepted,
                state,
                role,
                state == Postgres.RUNNING && role == Role.STANDBY ? Promotable.DETACHED : Promotable.NO,
                new AgentReport.LogEnd(
                        state == Postgres.FENCED, new Position(history, Lsn.ZERO), Lsn.ZERO, Optional.empty()),
                upstream,
                state == Postgres.RUNNING && role == Role.PRIMARY ? Optional.of(NO_STANDBYS) : Optional.empty(),
                NO_CLOCK,
                Exposure.NONE,
                AgentReport.Upkeep.NONE,
                new AgentReport.Hearing(Duration.ZERO, false));
    }
}
