package dev.holdfast.gateway.balancing.ejection;

import dev.holdfast.model.id.NodeId;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/** The ejected, half-open and unreachable nodes of a cluster. Immutable; every change creates a new instance. */
public final class EjectedNodes {

    public static final EjectedNodes NONE = new EjectedNodes(Map.of(), Map.of(), Set.of());

    /**
     * The end of an ejection.
     *
     * @param deadline on the monotonic clock, which is authoritative
     * @param until on the wall clock, for display
     */
    record Expiry(long deadline, Instant until) {}

    private final Map<NodeId, Expiry> expiries;

    /** The end of each half-open period, on the monotonic clock. */
    private final Map<NodeId, Long> halfOpenDeadlines;

    private final Set<NodeId> unreachable;

    private EjectedNodes(Map<NodeId, Expiry> expiries, Map<NodeId, Long> halfOpenDeadlines, Set<NodeId> unreachable) {
        this.expiries = Map.copyOf(expiries);
        this.halfOpenDeadlines = Map.copyOf(halfOpenDeadlines);
        this.unreachable = Set.copyOf(unreachable);
    }

    /** Returns whether the node is ejected for its responses, or for their absence. */
    public boolean contains(NodeId node) {
        return expiries.containsKey(node);
    }

    /** Returns whether the last connection to the node has failed. */
    public boolean isUnreachable(NodeId node) {
        return unreachable.contains(node);
    }

    /** Returns whether the node is ejected or unreachable. */
    public boolean isExcluded(NodeId node) {
        return contains(node) || isUnreachable(node);
    }

    public Optional<Instant> until(NodeId node) {
        return Optional.ofNullable(expiries.get(node)).map(Expiry::until);
    }

    public int size() {
        return expiries.size();
    }

    /** Returns whether the node is back from an ejection and has not yet shown that it has recovered. */
    public boolean isHalfOpen(NodeId node) {
        return halfOpenDeadlines.containsKey(node);
    }

    public boolean hasHalfOpenNodes() {
        return !halfOpenDeadlines.isEmpty();
    }

    boolean hasExpiredAt(long now) {
        if (this == NONE) {
            return false;
        }
        for (Expiry expiry : expiries.values()) {
            if (now - expiry.deadline() >= 0) {
                return true;
            }
        }
        for (long deadline : halfOpenDeadlines.values()) {
            if (now - deadline >= 0) {
                return true;
            }
        }
        return false;
    }

    /** Removes expired entries. A node whose ejection has expired is half-open for at most {@code halfOpenNanos}. */
    EjectedNodes withoutExpired(long now, long halfOpenNanos) {
        Map<NodeId, Expiry> remaining = new HashMap<>();
        Map<NodeId, Long> halfOpen = new HashMap<>(halfOpenDeadlines);
        halfOpen.values().removeIf(deadline -> now - deadline >= 0);
        expiries.forEach((node, expiry) -> {
            if (now - expiry.deadline() >= 0) {
                halfOpen.put(node, now + halfOpenNanos);
            } else {
                remaining.put(node, expiry);
            }
        });
        return new EjectedNodes(remaining, halfOpen, unreachable);
    }

    /** Returns a copy in which the matching nodes are neither ejected, half-open nor unreachable. */
    EjectedNodes without(Predicate<NodeId> filter) {
        Map<NodeId, Expiry> remaining = new HashMap<>(expiries);
        Map<NodeId, Long> halfOpen = new HashMap<>(halfOpenDeadlines);
        Set<NodeId> stillUnreachable = new HashSet<>(unreachable);
        boolean changed = remaining.keySet().removeIf(filter);
        changed |= halfOpen.keySet().removeIf(filter);
        changed |= stillUnreachable.removeIf(filter);
        return changed ? new EjectedNodes(remaining, halfOpen, stillUnreachable) : this;
    }

    EjectedNodes with(NodeId node, Expiry expiry) {
        Map<NodeId, Expiry> updated = new HashMap<>(expiries);
        updated.put(node, expiry);
        Map<NodeId, Long> halfOpen = new HashMap<>(halfOpenDeadlines);
        halfOpen.remove(node);
        return new EjectedNodes(updated, halfOpen, unreachable);
    }

    EjectedNodes withUnreachable(NodeId node, boolean isUnreachable) {
        Set<NodeId> updated = new HashSet<>(unreachable);
        boolean changed = isUnreachable ? updated.add(node) : updated.remove(node);
        return changed ? new EjectedNodes(expiries, halfOpenDeadlines, updated) : this;
    }
}
