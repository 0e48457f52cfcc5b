package dev.holdfast.failover.spare;

import dev.holdfast.failover.spare.SpareDecision.Event;
import dev.holdfast.failover.spare.SpareSnapshot.Member;
import dev.holdfast.failover.spare.SpareSnapshot.State;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.journal.EventType;
import dev.holdfast.model.replication.ClusterSpares.FailingNode;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Decides which nodes count as unavailable because their requests fail. While no node serves its requests, the cause
 * may be a shared dependency or the requests themselves, so only enough nodes are marked to try one spare.
 */
final class FailingNodeDecider {

    /** Older samples do not show what a node does now. */
    private static final Duration RECENT = Duration.ofSeconds(10);

    /** An inactive spare gets no requests with which it could prove itself, so it is eligible again after this time. */
    private static final Duration SPARE_RETRY_DELAY = Duration.ofMinutes(10);

    private final SpareSnapshot snapshot;
    private final Instant recently;
    private final List<FailingNode> failing = new ArrayList<>();
    private final List<Event> events = new ArrayList<>();

    private FailingNodeDecider(SpareSnapshot snapshot) {
        this.snapshot = snapshot;
        this.recently = snapshot.now().minus(RECENT);
    }

    /** Returns the stored state with only its failing nodes changed. Changes nothing during a pause. */
    static SpareDecision decide(SpareSnapshot snapshot) {
        return snapshot.paused()
                ? new SpareDecision(snapshot.stored(), List.of())
                : new FailingNodeDecider(snapshot).decide();
    }

    private SpareDecision decide() {
        for (FailingNode known : snapshot.stored().failing()) {
            clearReason(known)
                    .ifPresentOrElse(
                            reason -> addEvent(
                                    EventType.NODE_REQUESTS_CLEARED,
                                    known.node(),
                                    known.node() + " no longer counts as failing: " + reason),
                            () -> failing.add(known));
        }
        Optional<NodeId> succeeding = snapshot.members().stream()
                .filter(member -> member.isServing() && history(member.id()).isSucceeding(recently))
                .map(Member::id)
                .findFirst();
        for (Member member : snapshot.members()) {
            NodeId node = member.id();
            if (takesTraffic(member)
                    && !snapshot.stored().isFailing(node)
                    && history(node).isFailing(recently)
                    && (succeeding.isPresent() || failing.size() <= surplusNodes())) {
                failing.add(new FailingNode(node, snapshot.now()));
                addEvent(
                        EventType.NODE_REQUESTS_FAILING,
                        node,
                        "Requests to " + node + " keep failing although it passes its health check; "
                                + succeeding
                                        .map(other -> "requests to " + other + " succeed")
                                        .orElse("no other node is known to do better"));
            }
        }
        return new SpareDecision(snapshot.stored().withFailing(failing), events);
    }

    /** Returns why the node no longer counts as failing, or empty if it still does. */
    private Optional<String> clearReason(FailingNode known) {
        Optional<Member> member = snapshot.member(known.node()).filter(Member::inService);
        if (member.isEmpty()) {
            return Optional.of("it was taken out of service");
        }
        if (history(known.node()).hasSucceededFor(snapshot.stabilization())) {
            return Optional.of("its requests have succeeded for the stabilization period");
        }
        // While the active spares fail too, another attempt would only rotate the spares.
        boolean retry = isInactiveSpare(member.get())
                && !snapshot.now().isBefore(known.since().plus(SPARE_RETRY_DELAY))
                && snapshot.members().stream()
                        .filter(other -> other.spare() && takesTraffic(other))
                        .allMatch(other -> history(other.id()).isSucceeding(recently));
        return retry ? Optional.of("it is inactive and may be tried again") : Optional.empty();
    }

    /** Returns how many regular nodes can be lost before a spare is needed. */
    private long surplusNodes() {
        long available = snapshot.members().stream()
                .filter(member -> !member.spare() && member.state() != State.UNAVAILABLE)
                .count();
        return Math.max(0, available - snapshot.required());
    }

    private boolean takesTraffic(Member member) {
        return member.isServing() && !isInactiveSpare(member);
    }

    private boolean isInactiveSpare(Member member) {
        return member.spare() && !snapshot.stored().isActive(member.id());
    }

    private RequestHistory history(NodeId node) {
        return snapshot.requests().getOrDefault(node, RequestHistory.EMPTY);
    }

    private void addEvent(EventType type, NodeId node, String message) {
        events.add(new Event(type, Optional.of(node), message, Map.of()));
    }
}
