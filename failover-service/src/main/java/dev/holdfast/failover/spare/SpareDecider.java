package dev.holdfast.failover.spare;

import dev.holdfast.failover.spare.SpareSnapshot.Member;
import dev.holdfast.failover.spare.SpareSnapshot.State;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.journal.EventType;
import dev.holdfast.model.replication.ClusterSpares.Activation;
import dev.holdfast.model.replication.PendingSpareWork.Step;
import dev.holdfast.model.replication.PendingSpareWork.Takeover;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Decides which spares of an N+1 cluster serve traffic. One spare is activated immediately for each missing node, and
 * remains active until the recovered nodes have been healthy for the stabilization period. Only spares with a healthy
 * quorum verdict are activated, and an UNKNOWN verdict changes nothing.
 */
final class SpareDecider {

    private final SpareSnapshot snapshot;
    private final Map<NodeId, Member> spares;
    private final SpareDecisionBuilder builder;

    private SpareDecider(SpareSnapshot snapshot) {
        this.snapshot = snapshot;
        this.spares = snapshot.members().stream()
                .filter(Member::spare)
                .collect(Collectors.toMap(Member::id, Function.identity()));
        this.builder = new SpareDecisionBuilder(snapshot);
    }

    static SpareDecision decide(SpareSnapshot snapshot) {
        SpareDecision failing = FailingNodeDecider.decide(snapshot);
        SpareDecision spares =
                new SpareDecider(snapshot.withStored(failing.next()).withFailingNodesUnavailable()).decide();
        return new SpareDecision(
                spares.next(),
                Stream.concat(failing.events().stream(), spares.events().stream())
                        .toList());
    }

    private SpareDecision decide() {
        // Work in progress is completed even while paused.
        builder.completeRejoins();
        for (Takeover takeover : builder.takeovers()) {
            abortReason(takeover)
                    .ifPresentOrElse(reason -> builder.abort(takeover, reason), () -> builder.advance(takeover));
        }
        return builder.build(snapshot.paused() ? snapshot.stored().shortfall() : reconcileCapacity());
    }

    /** Returns why the takeover should be aborted, or empty if it should continue. */
    private Optional<String> abortReason(Takeover takeover) {
        if (!spares.containsKey(takeover.spare())) {
            return Optional.of("it is no longer declared as a spare");
        }
        Optional<Member> replacedNode = takeover.replacedNode().flatMap(snapshot::member);
        if (replacedNode.filter(SpareDecider::hasRecovered).isPresent()) {
            return Optional.of(replacedNode.get().id() + " has recovered");
        }
        return takeover.step() == Step.FENCING && !isServing(takeover.spare())
                ? Optional.of("it is unhealthy, failing or out of service")
                : Optional.empty();
    }

    /** A regular node needs no replacement while it is joining, but an active spare that is rejoining does. */
    private static boolean hasRecovered(Member replacedNode) {
        return replacedNode.spare() ? replacedNode.isServing() : replacedNode.state() != State.UNAVAILABLE;
    }

    /** Activates and releases spares as needed, and returns the remaining shortfall. */
    private int reconcileCapacity() {
        builder.activeSpares().stream()
                .filter(activation -> !spares.containsKey(activation.spare()))
                .forEach(activation -> builder.release(activation, "it is no longer declared as a spare"));
        int needed =
                Math.max(0, snapshot.required() - countRegularNodes(member -> member.state() != State.UNAVAILABLE));
        int expected = countServingSpares() + countTakeovers(this::isViable);
        for (Member spare : candidateSpares()) {
            if (expected < needed) {
                builder.startTakeover(spare.id(), nextNodeToReplace(), activationReason());
                expected++;
            }
        }
        releaseSurplus(needed);
        int shortfall = Math.max(
                0,
                needed
                        - countServingSpares()
                        - countTakeovers(takeover -> isViable(takeover) && isUnblocked(takeover)));
        reportShortfall(shortfall);
        return shortfall;
    }

    /**
     * Releases surplus spares, most recently activated first. A spare that is not serving is released as soon as enough
     * others are.
     */
    private void releaseSurplus(int needed) {
        int stable = countRegularNodes(member -> member.isStable(snapshot.now(), snapshot.stabilization()));
        int retained = Math.max(needed, snapshot.required() - stable);
        int serving = countServingSpares();
        for (Activation activation : builder.activeSpares().reversed()) {
            boolean serves = isServing(activation.spare());
            if (serves && serving > retained) {
                serving--;
                builder.release(activation, "enough other nodes have been healthy for the stabilization period");
            } else if (!serves && serving >= needed) {
                builder.release(activation, "it is unhealthy, failing or out of service");
            }
        }
        if (serving >= needed) {
            builder.takeovers().forEach(takeover -> builder.abort(takeover, "enough nodes are serving traffic"));
        }
    }

    private void reportShortfall(int shortfall) {
        int before = snapshot.stored().shortfall();
        int required = snapshot.required();
        if (shortfall > 0 && shortfall != before) {
            builder.addEvent(
                    EventType.SPARES_EXHAUSTED,
                    shortfall + " of " + required + " required nodes are missing, and no spare is available");
        } else if (shortfall == 0 && before > 0) {
            builder.addEvent(
                    EventType.SPARES_SUFFICIENT, "All " + required + " required nodes are serving traffic again");
        }
    }

    private List<Member> candidateSpares() {
        Set<NodeId> assigned = Stream.concat(
                        builder.activeSpares().stream().map(Activation::spare),
                        builder.takeovers().stream().map(Takeover::spare))
                .collect(Collectors.toSet());
        return spares.values().stream()
                .filter(spare -> spare.isServing() && !assigned.contains(spare.id()))
                .sorted(Comparator.comparingInt(Member::priority).reversed().thenComparing(Member::id))
                .toList();
    }

    /**
     * Returns the node that the next spare replaces: a failed active spare, or an unavailable node without a
     * replacement. Empty if fewer nodes are declared than required.
     */
    private Optional<NodeId> nextNodeToReplace() {
        List<Activation> active = builder.activeSpares();
        Set<NodeId> replaced = Stream.concat(
                        active.stream().map(Activation::replacedNode),
                        builder.takeovers().stream().filter(this::isViable).map(Takeover::replacedNode))
                .flatMap(Optional::stream)
                .collect(Collectors.toSet());
        return Stream.concat(
                        active.stream().map(Activation::spare).filter(spare -> !isServing(spare)), unavailableNodes())
                .filter(node -> !replaced.contains(node))
                .findFirst();
    }

    private String activationReason() {
        return snapshot.required() + " nodes are required; unhealthy, failing or out of service: "
                + unavailableNodes().map(NodeId::value).toList();
    }

    private Stream<NodeId> unavailableNodes() {
        return snapshot.members().stream()
                .filter(member -> !member.spare() && member.state() == State.UNAVAILABLE)
                .map(Member::id);
    }

    private int countServingSpares() {
        return (int) builder.activeSpares().stream()
                .filter(activation -> isServing(activation.spare()))
                .count();
    }

    private int countTakeovers(Predicate<Takeover> filter) {
        return (int) builder.takeovers().stream().filter(filter).count();
    }

    /** Returns whether another spare would do no better. No spare can replace a node that cannot be fenced. */
    private boolean isViable(Takeover takeover) {
        return isServing(takeover.spare()) && (takeover.step() == Step.FENCING || isUnblocked(takeover));
    }

    private static boolean isUnblocked(Takeover takeover) {
        return takeover.blocked().isEmpty();
    }

    private boolean isServing(NodeId spare) {
        return Optional.ofNullable(spares.get(spare)).filter(Member::isServing).isPresent();
    }

    private int countRegularNodes(Predicate<Member> filter) {
        return (int) snapshot.members().stream()
                .filter(member -> !member.spare())
                .filter(filter)
                .count();
    }
}
