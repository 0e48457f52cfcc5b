package dev.holdfast.failover.promotion.reconfiguration;

import dev.holdfast.failover.promotion.model.FailoverEvent;
import dev.holdfast.failover.promotion.model.Member;
import dev.holdfast.failover.promotion.model.NodeCommand;
import dev.holdfast.failover.promotion.model.OperatorRequest;
import dev.holdfast.failover.promotion.safety.CandidateSelector;
import dev.holdfast.failover.promotion.safety.FailoverConditions;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.journal.EventType;
import dev.holdfast.model.postgres.NodeParameters;
import dev.holdfast.model.postgres.ReplicationSlot;
import dev.holdfast.model.postgres.ServerParameters;
import dev.holdfast.model.replication.FailoverPhase;
import dev.holdfast.model.replication.Hold;
import dev.holdfast.model.replication.MaintenanceTasks;
import dev.holdfast.model.replication.MaintenanceTasks.Rollout;
import dev.holdfast.model.replication.MaintenanceTasks.Rollout.Stage;
import dev.holdfast.model.replication.PrimaryRecord;
import dev.holdfast.model.replication.ServerState;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Applies the declared parameters to one server at a time. Standbys come first and are restarted if necessary. The
 * primary follows only after a standby runs with the new values. If it needs a restart too, {@link #primaryUpdates}
 * proposes how. The rollout stops if a server rejects the parameters.
 *
 * <p>A standby cannot replay WAL if one of its {@link ServerParameters#HOT_STANDBY_LIMITS} is lower than on the primary. An
 * increase therefore reaches the primary only when it is in effect on every standby, and a decrease reaches the
 * standbys only when it is in effect on the primary.
 */
public record ParameterRollout(FailoverConditions conditions) {

    private static final String ACTOR = "the parameter rollout";

    /** A switchover that is aborted, for example by a hook, must not interrupt clients again and again. */
    private static final int MAX_SWITCHOVERS = 3;

    private static final Duration SWITCHOVER_RETRY_INTERVAL = Duration.ofMinutes(1);

    private static final String RESTART_ID_PREFIX = "parameters ";
    private static final String REJECTED = " rejected the parameters: ";
    private static final String ARCHIVE_MODE = "archive_mode";
    private static final String ARCHIVE_COMMAND = "archive_command";

    private Map<String, String> declaredParameters() {
        return conditions.snapshot().parameters();
    }

    private Optional<Rollout> rollout() {
        return conditions.record().maintenanceTasks().rollout();
    }

    private Optional<NodeParameters> reportedParameters(NodeId node) {
        return conditions
                .freshReport(node)
                .flatMap(report -> report.maintenance().parameters());
    }

    private List<NodeId> standbys() {
        return conditions.otherNodes().stream().sorted().toList();
    }

    /** Starts, advances, stops or completes the rollout, and returns the updated record. */
    public PrimaryRecord advance(List<FailoverEvent> events) {
        PrimaryRecord record = conditions.record();
        String digest = ServerParameters.digest(declaredParameters());
        Optional<Rollout> current = rollout();
        if (current.isEmpty() && declaredParameters().isEmpty()) {
            return record;
        }
        if (current.filter(known -> known.digest().equals(digest)).isEmpty()) {
            Set<String> names = new HashSet<>(declaredParameters().keySet());
            current.ifPresent(previous -> names.addAll(previous.names()));
            events.add(event(
                    EventType.PARAMETERS_ROLLOUT_STARTED,
                    "Started rolling out parameters: " + new TreeMap<>(declaredParameters())));
            return record.with(record.maintenanceTasks().with(new Rollout(digest, names, Stage.RUNNING, "")));
        }
        Rollout rollout = current.orElseThrow();
        if (rollout.stage() == Stage.STOPPED || record.phase() != FailoverPhase.STEADY) {
            return record;
        }
        Optional<String> error = findError(rollout);
        if (error.isPresent()) {
            events.add(event(EventType.PARAMETERS_REJECTED, error.get()));
            return record.with(record.maintenanceTasks().with(rollout.withStage(Stage.STOPPED, error.get())));
        }
        if (rollout.stage() == Stage.DONE && hasPrimaryMissedItsRestart()) {
            events.add(event(
                    EventType.PARAMETERS_ROLLOUT_STARTED,
                    "Resumed the rollout, because " + conditions.primary() + " has yet to apply "
                            + pendingOnPrimary()));
            return record.with(record.maintenanceTasks().with(new Rollout(digest, rollout.names(), Stage.RUNNING, "")));
        }
        Optional<PrimaryRecord> restarting = restartNextStandby(rollout, events);
        if (restarting.isPresent()) {
            return restarting.get();
        }
        Set<NodeId> members =
                conditions.snapshot().members().stream().map(Member::id).collect(Collectors.toSet());
        if (!rollout.appliedOn().containsAll(members) && isAppliedEverywhere()) {
            events.add(event(EventType.PARAMETERS_ROLLED_OUT, "Applied the declared parameters on all servers"));
            return record.with(record.maintenanceTasks()
                    .with(new Rollout(
                            rollout.digest(),
                            declaredParameters().keySet(),
                            Stage.DONE,
                            "",
                            members,
                            rollout.switchovers())));
        }
        Optional<String> obstacle = findObstacle().filter(detail -> !detail.equals(rollout.detail()));
        if (rollout.stage() == Stage.RUNNING && obstacle.isPresent()) {
            events.add(event(EventType.PARAMETERS_ROLLOUT_WAITING, obstacle.get()));
            return record.with(record.maintenanceTasks().with(rollout.withStage(Stage.RUNNING, obstacle.get())));
        }
        return record;
    }

    /** A new node can be promoted before its restart. A value that an operator has overridden is no reason for one. */
    private boolean hasPrimaryMissedItsRestart() {
        return hasTargetParameters(conditions.primary())
                && reportedParameters(conditions.primary())
                        .filter(reported -> !reported.pendingRestart().isEmpty()
                                && reported.overridden().isEmpty())
                        .isPresent();
    }

    /** Returns what the rollout waits for, if that is not the next command to a server. */
    private Optional<String> findObstacle() {
        if (awaitsPrimaryRestart()) {
            return Optional.of(conditions.primary() + " must be restarted" + (needsRestartInPlace() ? " in place" : "")
                    + " to apply " + pendingOnPrimary()
                    + blockingHold()
                            .map(hold -> ", which waits for operation " + hold.operation() + ": " + hold.reason())
                            .orElse(""));
        }
        return Stream.concat(standbys().stream(), Stream.of(conditions.primary()))
                .filter(this::hasTargetParameters)
                .flatMap(node -> reportedParameters(node).stream()
                        .filter(reported -> !reported.overridden().isEmpty())
                        .map(reported -> node + " overrides " + reported.overridden()))
                .findFirst();
    }

    private boolean isRestarting() {
        return NodeMaintenancePlanner.isRestarting(conditions.record())
                || Hold.find(conditions.snapshot().holds(), Hold.Type.EXTERNAL_RESTART)
                        .isPresent();
    }

    private Optional<Hold> blockingHold() {
        List<Hold> holds = conditions.snapshot().holds();
        return needsRestartInPlace() ? Hold.againstRestart(holds) : Hold.againstSwitchover(holds);
    }

    /**
     * Returns the requests that would put the parameters into effect on the primary, best first. Empty unless every
     * standby is updated and replicating. The caller decides whether the primary may be interrupted.
     */
    public List<OperatorRequest> primaryUpdates() {
        PrimaryRecord record = conditions.record();
        String digest = ServerParameters.digest(declaredParameters());
        Optional<Rollout> running = rollout()
                .filter(known ->
                        known.stage() == Stage.RUNNING && known.digest().equals(digest));
        if (running.isEmpty()
                || record.phase() != FailoverPhase.STEADY
                || isRestarting()
                || !awaitsPrimaryRestart()
                || !conditions.isFullyRecovered()) {
            return List.of();
        }
        long epoch = record.fencingToken().epoch();
        NodeId primary = conditions.primary();
        String reason = "to apply " + pendingOnPrimary();
        if (needsRestartInPlace()) {
            String id = restartId(running.get(), reportedParameters(primary));
            Duration timeout = conditions.policy().timing().recover();
            return List.of(new OperatorRequest.Restart(epoch, ACTOR, primary, id, timeout, false, reason));
        }
        int attempts = running.get().switchovers();
        if (attempts >= MAX_SWITCHOVERS || (attempts > 0 && !conditions.hasPhaseLasted(SWITCHOVER_RETRY_INTERVAL))) {
            return List.of();
        }
        return new CandidateSelector(conditions)
                .switchoverCandidates().stream()
                        .filter(this::canReplacePrimary)
                        .<OperatorRequest>map(
                                node -> new OperatorRequest.Switchover(epoch, ACTOR, Optional.of(node), reason))
                        .toList();
    }

    /** Counts the accepted request of this decision if it is a switchover from {@link #primaryUpdates}. */
    public FailoverConditions withSwitchoverCounted() {
        PrimaryRecord record = conditions.record();
        boolean isOwn = conditions.snapshot().request().orElse(null) instanceof OperatorRequest.Switchover request
                && request.operator().equals(ACTOR);
        if (!isOwn) {
            return conditions;
        }
        return rollout()
                .map(known ->
                        conditions.with(record.with(record.maintenanceTasks().with(known.withAnotherSwitchover()))))
                .orElse(conditions);
    }

    private List<String> pendingOnPrimary() {
        return reportedParameters(conditions.primary())
                .map(NodeParameters::pendingRestart)
                .orElse(List.of());
    }

    /** A standby that is stopped, or has yet to be updated, would make a second interruption necessary. */
    private boolean awaitsPrimaryRestart() {
        return isRestartPending(conditions.primary())
                && hasTargetParameters(conditions.primary())
                && standbys().stream().allMatch(this::isRunning)
                && areStandbysUpdated();
    }

    /** Standbys keep the old value of a limit that is lowered, so the new primary would need a restart too. */
    private boolean needsRestartInPlace() {
        return standbys().stream().noneMatch(this::canReplacePrimary)
                || standbys().stream().anyMatch(node -> !targetParameters(node).equals(declaredParameters()));
    }

    /** A parameter change must not move the primary away from its clients. */
    private boolean canReplacePrimary(NodeId standby) {
        return conditions.isEligible(standby)
                && conditions
                        .member(standby)
                        .map(Member::region)
                        .equals(conditions.member(conditions.primary()).map(Member::region));
    }

    /** Returns the command for the next server. Servers are configured one at a time, and never during a restart. */
    public Optional<NodeCommand> nextCommand() {
        boolean idle = conditions.record().phase() == FailoverPhase.STEADY
                && rollout().filter(known -> known.stage() != Stage.STOPPED).isPresent()
                && !NodeMaintenancePlanner.isRestarting(conditions.record());
        if (!idle || reportedParameters(conditions.primary()).isEmpty()) {
            return Optional.empty();
        }
        for (NodeId node : standbys()) {
            Optional<NodeParameters> reported =
                    reportedParameters(node).filter(known -> conditions.isFollowingPrimary(node));
            if (reported.isPresent() && !hasTargetParameters(node)) {
                return Optional.of(configureCommand(node));
            }
        }
        NodeId primary = conditions.primary();
        return !hasTargetParameters(primary) && areStandbysUpdated()
                ? Optional.of(configureCommand(primary))
                : Optional.empty();
    }

    private NodeCommand configureCommand(NodeId node) {
        return new NodeCommand.Configure(node, conditions.record().fencingToken(), targetParameters(node));
    }

    private boolean hasTargetParameters(NodeId node) {
        return reportedParameters(node)
                .filter(reported -> reported.digest().equals(ServerParameters.digest(targetParameters(node))))
                .isPresent();
    }

    private boolean isRestartPending(NodeId node) {
        return reportedParameters(node)
                .filter(reported -> !reported.pendingRestart().isEmpty())
                .isPresent();
    }

    /**
     * Returns whether every reachable standby runs with its target parameters. If there are standbys, at least one must
     * be reachable.
     */
    private boolean areStandbysUpdated() {
        List<NodeId> reachable = standbys().stream()
                .filter(node -> reportedParameters(node).isPresent())
                .toList();
        return conditions.otherNodes().isEmpty()
                || (!reachable.isEmpty()
                        && reachable.stream()
                                .allMatch(node -> conditions.isFollowingPrimary(node)
                                        && hasTargetParameters(node)
                                        && !isRestartPending(node)));
    }

    private boolean isAppliedEverywhere() {
        return conditions.snapshot().members().stream()
                .map(Member::id)
                .allMatch(node -> isRunning(node)
                        && reportedParameters(node)
                                .filter(reported -> reported.isInEffect(ServerParameters.digest(declaredParameters())))
                                .isPresent());
    }

    /** A server that is stopped or does not respond reports no pending restart, whatever its settings are. */
    private boolean isRunning(NodeId node) {
        return conditions
                .freshReport(node)
                .filter(report -> report.postgres() == ServerState.RUNNING)
                .isPresent();
    }

    /** Returns the error with which the node has stopped the current rollout; empty if it has not. */
    public Optional<String> rejectionBy(NodeId node) {
        return rollout()
                .filter(known -> known.stage() == Stage.STOPPED)
                .map(Rollout::detail)
                .filter(detail -> detail.startsWith(node + REJECTED))
                .map(detail -> detail.substring(node.value().length() + 1));
    }

    /** Returns why the rollout cannot continue, if it cannot. */
    private Optional<String> findError(Rollout rollout) {
        for (Member member : conditions.snapshot().members()) {
            NodeId node = member.id();
            Optional<NodeParameters> reported = reportedParameters(node);
            Optional<String> rejected = reported.flatMap(NodeParameters::rejected)
                    .filter(known -> known.digest().equals(ServerParameters.digest(targetParameters(node))))
                    .map(known -> node + REJECTED + known.reason());
            if (rejected.isPresent()) {
                return rejected;
            }
            if (hasRestarted(node, restartId(rollout, reported))
                    && isRestartPending(node)
                    && hasTargetParameters(node)) {
                return Optional.of("Parameters did not take effect after the restart of " + node + ": "
                        + reported.orElseThrow().pendingRestart());
            }
        }
        return Optional.empty();
    }

    /** The record alone may describe a lost machine or volume that had the same node ID. */
    private boolean hasRestarted(NodeId node, String id) {
        MaintenanceTasks.Restart recorded =
                conditions.record().maintenanceTasks().restarts().get(node);
        return recorded != null
                && recorded.id().equals(id)
                && recorded.state() == MaintenanceTasks.Restart.State.DONE
                && conditions
                        .freshReport(node)
                        .flatMap(report -> report.maintenance().lastRestartId())
                        .equals(Optional.of(id));
    }

    /** Each set of parameters gets its own restart ID, so that one restart is not mistaken for the next. */
    private static String restartId(Rollout rollout, Optional<NodeParameters> reported) {
        return RESTART_ID_PREFIX
                + rollout.digest()
                + reported.map(NodeParameters::digest)
                        .map(digest -> " " + digest)
                        .orElse("");
    }

    /** Requests a restart of the next standby whose parameters require one, if the quorum allows it. */
    private Optional<PrimaryRecord> restartNextStandby(Rollout rollout, List<FailoverEvent> events) {
        PrimaryRecord record = conditions.record();
        boolean quorumStable =
                record.primaryState().guaranteed().equals(record.primaryState().desired());
        if (!quorumStable || isRestarting()) {
            return Optional.empty();
        }
        for (NodeId node : standbys()) {
            if (conditions.isFollowingPrimary(node)
                    && hasTargetParameters(node)
                    && isRestartPending(node)
                    && NodeMaintenancePlanner.quorumLossRejection(conditions, node, "")
                            .isEmpty()) {
                events.add(event(
                        EventType.NODE_RESTART_REQUESTED,
                        "Restarting " + node + " to apply parameters: "
                                + reportedParameters(node).orElseThrow().pendingRestart()));
                return Optional.of(record.with(record.maintenanceTasks()
                        .withRestart(
                                node,
                                MaintenanceTasks.Restart.requested(
                                        restartId(rollout, reportedParameters(node)),
                                        ACTOR,
                                        conditions
                                                .snapshot()
                                                .now()
                                                .plus(conditions
                                                        .policy()
                                                        .timing()
                                                        .recover())))));
            }
        }
        return Optional.empty();
    }

    /** Returns the declared parameters, except for hot standby limits that must wait for other nodes. */
    private Map<String, String> targetParameters(NodeId node) {
        Map<String, String> target = new HashMap<>(declaredParameters());
        Map<String, Long> primaryLimits = reportedParameters(conditions.primary())
                .map(NodeParameters::hotStandbyLimits)
                .orElse(Map.of());
        for (String name : ServerParameters.HOT_STANDBY_LIMITS) {
            Long effective = primaryLimits.get(name);
            if (effective == null) {
                continue;
            }
            Optional<Long> desired =
                    Optional.ofNullable(declaredParameters().get(name)).map(Long::valueOf);
            boolean deferred = node.equals(conditions.primary())
                    ? desired.filter(value -> value > effective && !allStandbysHaveAtLeast(name, value))
                            .isPresent()
                    : desired.map(value -> value < effective).orElseGet(() -> isBeingRemoved(name));
            if (deferred) {
                target.put(name, Long.toString(effective));
            }
        }
        if (!node.equals(conditions.primary()) && hasSynchronizedSlotOfUpgrade(node)) {
            target.putIfAbsent(ReplicationSlot.SYNCHRONIZATION_PARAMETER, "on");
        }
        return withArchivingStopped(node, target);
    }

    /**
     * Only slot synchronization can drop a standby's copy of a slot, and it sleeps for up to 30 s (PostgreSQL 18.6). It must
     * therefore outlast the upgrade for which it was turned on.
     */
    private boolean hasSynchronizedSlotOfUpgrade(NodeId standby) {
        return conditions
                .latestReport(standby)
                .flatMap(report -> report.conditions().replicationSlots())
                .stream()
                .flatMap(List::stream)
                .anyMatch(slot -> slot.synced() && slot.name().startsWith(ReplicationSlot.UPGRADE_PREFIX));
    }

    /**
     * A server keeps {@code archive_mode} until it restarts, and would fill its disk with WAL if it had no command. It
     * therefore gets one that discards the WAL until it no longer awaits that restart.
     */
    private Map<String, String> withArchivingStopped(NodeId node, Map<String, String> target) {
        if (!target.getOrDefault(ARCHIVE_MODE, "off").equals("off")
                || target.containsKey(ARCHIVE_COMMAND)
                || rollout()
                        .filter(known -> known.names().containsAll(Set.of(ARCHIVE_MODE, ARCHIVE_COMMAND)))
                        .isEmpty()) {
            return target;
        }
        Map<String, String> interim = new HashMap<>(target);
        interim.put(ARCHIVE_COMMAND, "true");
        boolean stopped = reportedParameters(node)
                .filter(reported -> !reported.pendingRestart().contains(ARCHIVE_MODE))
                .map(NodeParameters::digest)
                .filter(digest -> digest.equals(ServerParameters.digest(interim))
                        || digest.equals(ServerParameters.digest(target)))
                .isPresent();
        return stopped ? target : interim;
    }

    private boolean allStandbysHaveAtLeast(String name, long value) {
        return conditions.otherNodes().stream()
                .allMatch(node -> reportedParameters(node)
                        .map(NodeParameters::hotStandbyLimits)
                        .map(limits -> limits.get(name))
                        .filter(reported -> reported >= value)
                        .isPresent());
    }

    /** Returns whether the parameter is no longer declared but still in effect on the primary. */
    private boolean isBeingRemoved(String name) {
        NodeId primary = conditions.primary();
        return rollout().filter(known -> known.names().contains(name)).isPresent()
                && (!hasTargetParameters(primary)
                        || reportedParameters(primary)
                                .filter(reported -> reported.pendingRestart().contains(name))
                                .isPresent());
    }

    private FailoverEvent event(EventType type, String text) {
        return new FailoverEvent(type, text, conditions.evidence());
    }
}
