package dev.holdfast.failover.promotion;

import dev.holdfast.failover.promotion.model.Member;
import dev.holdfast.failover.promotion.model.NodeCommand;
import dev.holdfast.failover.promotion.model.NodeObservation;
import dev.holdfast.model.health.HealthStatus;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.id.Revision;
import dev.holdfast.model.objects.InitdbOptions;
import dev.holdfast.model.policy.FailoverPolicy;
import dev.holdfast.model.postgres.NodeProblem;
import dev.holdfast.model.postgres.WalPosition;
import dev.holdfast.model.replication.FencingToken;
import dev.holdfast.model.replication.PrimaryRecord;
import dev.holdfast.model.replication.PrimaryState;
import dev.holdfast.model.replication.ServerRole;
import dev.holdfast.model.replication.ServerState;
import dev.holdfast.model.replication.SyncQuorum;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/**
 * Decides the first primary of a cluster that has none in the store. A database is created only if every node reports
 * that it has none. An existing primary is adopted if it is the only one.
 */
public sealed interface BootstrapDecision {

    /** The token of the first record, and of the commands before it, if the agents have never accepted a command. */
    FencingToken FIRST_TOKEN = new FencingToken(1, 1);

    /** Create a new, empty database on this node. */
    record Create(NodeId node, FencingToken fencingToken) implements BootstrapDecision {}

    /**
     * Start the existing, stopped database.
     *
     * @param leased whether the node must first be released from the lease of an earlier record, which nothing renews
     */
    record Start(NodeId node, FencingToken fencingToken, boolean leased) implements BootstrapDecision {}

    /** Adopt the node as the primary by storing this record. */
    record Adopt(PrimaryRecord record) implements BootstrapDecision {}

    /** No action is possible yet, for this reason. */
    record Wait(String reason) implements BootstrapDecision {}

    /**
     * Decides the next bootstrap step of a PostgreSQL cluster.
     *
     * @param reports the latest report of each agent that has ever responded
     * @param verdicts the observers' verdict on each node
     */
    static BootstrapDecision decide(
            Instant now,
            FailoverPolicy policy,
            List<Member> members,
            Map<NodeId, NodeObservation> reports,
            Map<NodeId, HealthStatus> verdicts) {
        Duration freshness = policy.timing().freshness();
        List<NodeId> unreachable = members.stream()
                .map(Member::id)
                .filter(id -> !reports.containsKey(id) || reports.get(id).age().compareTo(freshness) > 0)
                .toList();
        if (members.isEmpty() || !unreachable.isEmpty()) {
            return new Wait("bootstrap requires a response from every node's agent; unreachable: " + unreachable);
        }
        List<NodeObservation> withData = members.stream()
                .map(member -> reports.get(member.id()))
                .filter(report -> report.postgres() != ServerState.ABSENT)
                .toList();
        // The other nodes may be empty only because they are new.
        List<String> missing = members.stream()
                .map(member -> reports.get(member.id()))
                .flatMap(report -> report.conditions().problems().stream()
                        .filter(problem -> problem.type() == NodeProblem.Type.DATA_MISSING)
                        .map(problem -> report.node() + " " + problem.description()))
                .toList();
        if (!missing.isEmpty() && withData.stream().noneMatch(BootstrapDecision::hasPrimaryData)) {
            return new Wait("a database may exist on a node that cannot show it: " + String.join("; ", missing));
        }
        if (withData.isEmpty()) {
            return members.stream()
                    .filter(member -> !member.nofailover())
                    .min(Comparator.comparingInt(Member::priority).reversed().thenComparing(Member::id))
                    .<BootstrapDecision>map(member -> new Create(member.id(), highestToken(reports.values())))
                    .orElse(new Wait("every node is tagged nofailover or out of service"));
        }
        List<NodeObservation> primaries = withData.stream()
                .filter(report -> report.role() == ServerRole.PRIMARY)
                .toList();
        if (primaries.size() != 1) {
            return new Wait("exactly one of the nodes that have a database must be a primary (found "
                    + primaries.stream().map(NodeObservation::node).toList() + ")");
        }
        NodeObservation primary = primaries.getFirst();
        Optional<NodeObservation> ahead =
                withData.stream().filter(standby -> isAhead(standby, primary)).findFirst();
        if (ahead.isPresent()) {
            return new Wait(ahead.get().node() + " is at " + ahead.get().position() + ", ahead of the primary "
                    + primary.node() + " at " + primary.position()
                    + ", and may have the only copy of some writes; make it"
                    + " the primary, or move its data directory away");
        }
        if (primary.isDown()) {
            return new Start(primary.node(), highestToken(reports.values()), primary.hasLease());
        }
        if (!primary.isPrimary() || verdicts.get(primary.node()) != HealthStatus.HEALTHY) {
            return new Wait("waiting for the observers to report " + primary.node() + " as HEALTHY");
        }
        return new Adopt(InitialTransition.BOOTSTRAPPED.apply(
                initialRecord(now, policy, members, primary, nextToken(reports.values())), Optional.empty()));
    }

    private static boolean hasPrimaryData(NodeObservation report) {
        return report.role() == ServerRole.PRIMARY && !report.conditions().has(NodeProblem.Type.DATA_MISSING);
    }

    /**
     * Decides how to replace a stale record on operator request. The only primary is adopted as it is, whether running
     * or stopped.
     */
    static BootstrapDecision decideAdoption(
            Instant now,
            FailoverPolicy policy,
            List<Member> members,
            Map<NodeId, NodeObservation> reports,
            Map<NodeId, HealthStatus> verdicts) {
        // The declaration may be as old as the record, and lack the node that has replaced a stopped primary.
        for (NodeObservation report : reports.values()) {
            Optional<NodeId> undeclared = report.upstream()
                    .filter(upstream -> members.stream().map(Member::id).noneMatch(upstream::equals));
            if (undeclared.isPresent()) {
                return new Wait(report.node() + " follows " + undeclared.get()
                        + ", which is not a node of the cluster; declare that node first");
            }
        }
        return switch (decide(now, policy, members, reports, verdicts)) {
            case Start stopped -> {
                NodeObservation primary = Objects.requireNonNull(reports.get(stopped.node()));
                yield primary.wal().stoppedCleanly()
                        ? new Adopt(initialRecord(now, policy, members, primary, nextToken(reports.values())))
                        : new Wait("the timeline on which " + stopped.node()
                                + " stopped is unknown; delete the cluster and declare it again to start the node");
            }
            case Create _ -> new Wait("no node has a database");
            case Adopt adopt -> adopt;
            case Wait waiting -> waiting;
        };
    }

    /**
     * Returns whether a standby has WAL that the primary lacks, because a later primary was lost or this one was rolled
     * back. Following the primary would discard that WAL. A running primary advances, so its report must not be older.
     */
    private static boolean isAhead(NodeObservation standby, NodeObservation primary) {
        boolean isPositionKnown = primary.isPrimary() || primary.wal().stoppedCleanly();
        if (!isPositionKnown
                || standby.role() != ServerRole.STANDBY
                || standby.upstream().isPresent()) {
            return false;
        }
        WalPosition end = primary.position();
        return standby.position().timeline() > end.timeline()
                || (standby.position().timeline() == end.timeline()
                        && end.flushed().isBefore(standby.position().flushed())
                        && (primary.isDown() || primary.age().compareTo(standby.age()) <= 0));
    }

    /** Returns a token that every agent accepts. Using it does not increase it, so commands can be repeated. */
    static FencingToken highestToken(Collection<NodeObservation> reports) {
        return reports.stream()
                .map(NodeObservation::acceptedToken)
                .filter(acceptedToken -> acceptedToken.compareTo(FIRST_TOKEN) > 0)
                .max(Comparator.naturalOrder())
                .orElse(FIRST_TOKEN);
    }

    /** Returns a token that supersedes all commands that the agents accepted under a previous record. */
    private static FencingToken nextToken(Collection<NodeObservation> reports) {
        FencingToken highest = highestToken(reports);
        long step = reports.stream()
                .mapToLong(report -> report.acceptedToken().step())
                .max()
                .orElse(0);
        return highest.equals(FIRST_TOKEN) ? FIRST_TOKEN : new FencingToken(highest.epoch() + 1, step + 1);
    }

    /** Returns the quorum of a primary that has no standby yet. */
    static SyncQuorum initialQuorum(FailoverPolicy policy, List<Member> members, NodeId primary) {
        Set<NodeId> standbys = new HashSet<>(members.stream().map(Member::id).toList());
        standbys.remove(primary);
        members.stream()
                .filter(member -> member.id().equals(primary))
                .findFirst()
                .flatMap(member -> policy.failureDomain().siteOf(member.region(), member.zone()))
                .filter(site -> !members.stream().allMatch(member -> member.isIn(site)))
                .ifPresent(site -> members.stream()
                        .filter(member -> member.isIn(site))
                        .map(Member::id)
                        .forEach(standbys::remove));
        int required = Math.min(policy.synchronousStandbys(), standbys.size());
        boolean waiting = policy.durability() == FailoverPolicy.Durability.QUORUM && required > 0;
        return waiting ? new SyncQuorum(required, standbys) : SyncQuorum.NONE;
    }

    /** Returns a record for this primary, which guarantees nothing yet. */
    static PrimaryRecord initialRecord(
            Instant now,
            FailoverPolicy policy,
            List<Member> members,
            NodeObservation primary,
            FencingToken fencingToken) {
        PrimaryRecord record = PrimaryRecord.initial(
                primary.node(), primary.position().timeline(), initialQuorum(policy, members, primary.node()), now);
        PrimaryState primaryState = record.primaryState();
        return record.withFencingToken(fencingToken)
                .with(primaryState.withSettings(
                        primaryState.guaranteed(), primaryState.desired(), fencingToken.step()));
    }

    /**
     * Decides the bootstrap of a webhook cluster, whose nodes cannot be queried for their role. The declared primary,
     * or else the node with the highest priority, is chosen and then promoted.
     *
     * @param version the cluster's revision, which becomes the first epoch because it exceeds every epoch of a deleted
     *     cluster
     */
    static BootstrapDecision decideForWebhookCluster(
            Instant now,
            Revision version,
            Optional<NodeId> declared,
            List<Member> members,
            Map<NodeId, HealthStatus> verdicts) {
        Optional<NodeId> first = declared.or(() -> members.stream()
                .filter(member -> !member.nofailover())
                .min(Comparator.comparingInt(Member::priority).reversed().thenComparing(Member::id))
                .map(Member::id));
        if (first.isEmpty()) {
            return new Wait("every node is tagged nofailover or out of service");
        }
        if (verdicts.get(first.get()) != HealthStatus.HEALTHY) {
            return new Wait("waiting for the observers to report " + first.get() + " as HEALTHY");
        }
        PrimaryRecord record = PrimaryRecord.initial(first.get(), 1, SyncQuorum.NONE, now)
                .withFencingToken(new FencingToken(version.value(), FIRST_TOKEN.step()));
        return new Adopt(InitialTransition.WEBHOOK_BOOTSTRAPPED.apply(record, Optional.empty()));
    }

    /** Returns the command that this decision requires, if any. */
    default Optional<NodeCommand> command() {
        return command(Map.of());
    }

    /** Like {@link #command()}; a new database starts with these server parameters. */
    default Optional<NodeCommand> command(Map<String, String> parameters) {
        return command(parameters, Optional.empty());
    }

    /** Like {@link #command(Map)}; a new database has this locale. */
    default Optional<NodeCommand> command(Map<String, String> parameters, Optional<InitdbOptions> initdb) {
        return switch (this) {
            case Create create ->
                Optional.of(new NodeCommand.Create(create.node(), create.fencingToken(), parameters, initdb));
            case Start(var node, var token, var leased) ->
                Optional.of(leased ? new NodeCommand.Release(node, token) : new NodeCommand.Resume(node, token));
            case Adopt _ -> Optional.empty();
            case Wait _ -> Optional.empty();
        };
    }
}
