package dev.holdfast.model.replication;

import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.postgres.Lsn;
import java.util.Comparator;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * A synchronous replication quorum: {@code synchronous_standby_names = 'ANY required (standbys)'}. As a guarantee, it
 * means that every acknowledged write is on the primary and on at least {@code required} of these standbys.
 *
 * @param required number of standbys that must flush a commit before it is acknowledged. 0 gives no guarantee.
 * @param standbys standbys that count toward the quorum
 */
public record SyncQuorum(int required, Set<NodeId> standbys) {

    public static final SyncQuorum NONE = new SyncQuorum(0, Set.of());

    public SyncQuorum {
        standbys = Set.copyOf(standbys);
        if (required < 0 || required > standbys.size()) {
            throw new IllegalArgumentException("required must be between 0 and the number of standbys (got " + required
                    + " of " + standbys.size() + ")");
        }
    }

    public boolean guaranteesNothing() {
        return required == 0;
    }

    /**
     * Returns how many standbys must be detached so that the primary cannot acknowledge writes and one detached standby
     * has every acknowledged write: {@code n - required + 1}.
     */
    public int standbysToDetach() {
        return standbys.size() - required + 1;
    }

    /** Returns whether every write acknowledged under this quorum also satisfies {@code guarantee}. */
    public boolean implies(SyncQuorum guarantee) {
        Set<NodeId> outside = new HashSet<>(standbys);
        outside.removeAll(guarantee.standbys);
        return Math.max(0, required - outside.size()) >= guarantee.required;
    }

    /** Returns the strongest guarantee that both quorums imply, using the lower of their {@code required} values. */
    public SyncQuorum commonGuarantee(SyncQuorum other) {
        Set<NodeId> union = new HashSet<>(standbys);
        union.addAll(other.standbys);
        return new SyncQuorum(Math.min(required, other.required), union);
    }

    /** Returns the same guarantee on the same nodes after the primary and one standby have swapped roles. */
    public SyncQuorum withRolesSwapped(NodeId formerPrimary, NodeId promoted) {
        Set<NodeId> members = new HashSet<>(standbys);
        members.add(formerPrimary);
        members.remove(promoted);
        return new SyncQuorum(Math.min(required, members.size()), members);
    }

    @Override
    public String toString() {
        return "ANY " + required + " " + new TreeSet<>(standbys);
    }

    /**
     * Returns the highest LSN that enough of these standbys have flushed; empty if too few are known, or none is required.
     *
     * @param flushed the flush LSN of each connected standby
     */
    public Optional<Lsn> confirmedLsn(Map<NodeId, Lsn> flushed) {
        return guaranteesNothing()
                ? Optional.empty()
                : standbys.stream()
                        .filter(flushed::containsKey)
                        .map(flushed::get)
                        .sorted(Comparator.reverseOrder())
                        .skip(required - 1L)
                        .findFirst();
    }
}
