package dev.holdfast.failover.webhook;

import dev.holdfast.failover.promotion.model.NodeObservation;
import dev.holdfast.model.health.HealthStatus;
import dev.holdfast.model.health.NodeHealth;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.postgres.DataLossExposure;
import dev.holdfast.model.postgres.Lsn;
import dev.holdfast.model.postgres.WalPosition;
import dev.holdfast.model.replication.FencingToken;
import dev.holdfast.model.replication.PrimaryRecord;
import dev.holdfast.model.replication.Promotable;
import dev.holdfast.model.replication.ServerRole;
import dev.holdfast.model.replication.ServerState;
import dev.holdfast.model.replication.SyncQuorum;
import dev.holdfast.model.state.ClusterState.ClusterSnapshot;
import dev.holdfast.model.topology.Node;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Derives agent reports for the nodes of a webhook-managed service from the webhook responses in the current epoch, the
 * observers' verdicts and the primary record. Responses from older epochs are ignored. Unknown state is assumed only
 * where the record implies it. Has no side effects.
 */
public final class SyntheticAgentReports {

    private static final NodeObservation.Clock NO_CLOCK = new NodeObservation.Clock("", Duration.ZERO);

    private static final NodeObservation.Sender NO_STANDBYS =
            new NodeObservation.Sender(SyncQuorum.NONE, Lsn.ZERO, Map.of());

    private final ClusterSnapshot snapshot;
    private final PrimaryRecord record;
    private final Map<NodeId, LastWebhookCall> calls;

    private SyntheticAgentReports(ClusterSnapshot snapshot, PrimaryRecord record, Map<NodeId, LastWebhookCall> calls) {
        this.snapshot = snapshot;
        this.record = record;
        this.calls = calls;
    }

    /** Returns the reports, given the latest finished call for each node that has one. */
    public static Map<NodeId, NodeObservation> of(
            ClusterSnapshot snapshot, PrimaryRecord record, Map<NodeId, LastWebhookCall> calls) {
        SyntheticAgentReports builder = new SyntheticAgentReports(snapshot, record, calls);
        Map<NodeId, NodeObservation> reports = new HashMap<>();
        snapshot.nodes().stream()
                .map(Node::id)
                .forEach(node -> builder.buildReport(node).ifPresent(report -> reports.put(node, report)));
        return reports;
    }

    /**
     * Returns the reports for a caller that makes no webhook calls. Unless a role change is in progress, the standbys
     * count as rejoined.
     */
    public static Map<NodeId, NodeObservation> fromRecord(ClusterSnapshot snapshot, PrimaryRecord record) {
        Map<NodeId, LastWebhookCall> calls = new HashMap<>();
        if (isIdle(record)) {
            LastWebhookCall rejoined =
                    new LastWebhookCall(WebhookAction.REJOIN, record.fencingToken(), true, Duration.ZERO);
            snapshot.nodes().forEach(node -> calls.put(node.id(), rejoined));
        }
        return of(snapshot, record, calls);
    }

    private static boolean isIdle(PrimaryRecord record) {
        return switch (record.phase()) {
            case STEADY, SUSPECTED, BLOCKED -> true;
            case FENCING, PROMOTING, REPOINTING, VERIFYING, RECOVERING -> false;
        };
    }

    private Optional<NodeObservation> buildReport(NodeId node) {
        long epoch = record.fencingToken().epoch();
        Optional<LastWebhookCall> call = Optional.ofNullable(calls.get(node));
        if (call.filter(last -> last.isCompleted(WebhookAction.FENCE, epoch)).isPresent()) {
            return Optional.of(buildReport(
                    node, ServerState.FENCED, ServerRole.PRIMARY, call.get().fencingToken(), Optional.empty()));
        }
        return node.equals(record.primaryState().primary())
                ? Optional.of(primaryReport(node, call))
                : standbyReport(node, call);
    }

    private NodeObservation primaryReport(NodeId node, Optional<LastWebhookCall> call) {
        long epoch = record.fencingToken().epoch();
        Optional<LastWebhookCall> promotion = call.filter(last -> last.matches(WebhookAction.PROMOTE, epoch));
        if (promotion.map(LastWebhookCall::done).orElseGet(this::isKnownActiveInEpoch)) {
            FencingToken acceptedToken =
                    promotion.map(LastWebhookCall::fencingToken).orElseGet(record::fencingToken);
            return buildReport(node, ServerState.RUNNING, ServerRole.PRIMARY, acceptedToken, Optional.empty());
        }
        FencingToken older = new FencingToken(epoch - 1, record.fencingToken().step());
        // An unconfirmed primary may already be active, so it is reported as neither a standby nor a running primary.
        ServerState state = record.primaryState().confirmed() ? ServerState.RUNNING : ServerState.STOPPED;
        return buildReport(node, state, ServerRole.PRIMARY, older, Optional.empty());
    }

    /**
     * Returns whether the primary is known to be active in this epoch. If an aborted failover may have fenced it, it is
     * told to resume; any other primary is told once it is healthy again. A primary that is down and was never fenced
     * is left unchanged.
     */
    private boolean isKnownActiveInEpoch() {
        return record.primaryState().confirmed()
                && switch (record.phase()) {
                    case STEADY, VERIFYING, RECOVERING -> true;
                    case SUSPECTED, BLOCKED ->
                        record.activeFailover().isEmpty()
                                && !isHealthy(record.primaryState().primary());
                    case FENCING, PROMOTING, REPOINTING -> false;
                };
    }

    /** A healthy standby is promotable. An unhealthy one has no report, except when a rejoin request is due. */
    private Optional<NodeObservation> standbyReport(NodeId node, Optional<LastWebhookCall> call) {
        boolean mustRejoin = snapshot.cluster()
                .spec()
                .webhooks()
                .flatMap(WebhookAction.REJOIN::url)
                .isPresent();
        boolean rejoined = call.filter(last -> last.isCompleted(
                        WebhookAction.REJOIN, record.fencingToken().epoch()))
                .isPresent();
        if (isHealthy(node)) {
            Optional<NodeId> upstream =
                    !mustRejoin || rejoined ? Optional.of(record.primaryState().primary()) : Optional.empty();
            return Optional.of(
                    buildReport(node, ServerState.RUNNING, ServerRole.STANDBY, record.fencingToken(), upstream));
        }
        boolean isUnreachable = !mustRejoin
                || rejoined
                || call.filter(LastWebhookCall::isBackingOff).isPresent();
        return isUnreachable
                ? Optional.empty()
                : Optional.of(buildReport(
                        node, ServerState.STOPPED, ServerRole.STANDBY, record.fencingToken(), Optional.empty()));
    }

    private boolean isHealthy(NodeId node) {
        return snapshot.healthOf(node)
                .map(NodeHealth::status)
                .filter(HealthStatus.HEALTHY::equals)
                .isPresent();
    }

    /** A promoted node gets a higher timeline than any earlier primary, so that timelines are never confused. */
    private NodeObservation buildReport(
            NodeId node, ServerState state, ServerRole role, FencingToken acceptedToken, Optional<NodeId> upstream) {
        boolean isNew = role == ServerRole.PRIMARY && !record.primaryState().confirmed();
        int timeline = isNew
                ? record.primaryState().highestTimeline() + 1
                : record.primaryState().timeline();
        return new NodeObservation(
                node,
                acceptedToken,
                state,
                role,
                state == ServerState.RUNNING && role == ServerRole.STANDBY ? Promotable.DETACHED : Promotable.NO,
                new NodeObservation.WalEnd(
                        state == ServerState.FENCED, new WalPosition(timeline, Lsn.ZERO), Lsn.ZERO, Optional.empty()),
                upstream,
                state == ServerState.RUNNING && role == ServerRole.PRIMARY
                        ? Optional.of(NO_STANDBYS)
                        : Optional.empty(),
                NO_CLOCK,
                DataLossExposure.NONE,
                NodeObservation.MaintenanceState.NONE,
                new NodeObservation.Freshness(Duration.ZERO, false));
    }
}
