package dev.holdfast.failover.upgrade.decision;

import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * The state of an upgrade, which is stored as the parameters of its operation.
 *
 * @param serving the only cluster that may accept writes. Storing a new value is the commit point of a cutover
 * @param publisher the node on which the replication slots were created
 * @param attempt the number of cutovers and rollbacks that have begun
 * @param stream the attempt that created the replication slots; 0 for those of the initial copy
 * @param comparedEpochs the epochs of both clusters when their data was last found equal
 * @param lastCutover the latest cutover or rollback that has begun
 * @param rollbackLost why the source can no longer follow the target
 * @param failoverSlotClusters those of the two clusters whose version of PostgreSQL can synchronize slots to standbys
 */
@RecordBuilder
public record Upgrade(
        ClusterId source,
        ClusterId target,
        ClusterId serving,
        NodeId publisher,
        int attempt,
        int stream,
        Optional<String> comparedEpochs,
        Optional<Attempt> lastCutover,
        Optional<String> rollbackLost,
        List<ClusterId> failoverSlotClusters)
        implements UpgradeBuilder.With {

    /** The type of the operation. */
    public static final String TYPE = "UPGRADE";

    /**
     * One attempt to move the listeners, in either direction.
     *
     * @param step the ID of its step
     * @param failure why the listeners stay where they were; absent once they have moved, and while that is undecided
     * @param pause from the start until the listeners were released; absent until then
     */
    @RecordBuilder
    public record Attempt(
            String step, Instant startedAt, boolean committed, Optional<String> failure, Optional<Duration> pause)
            implements UpgradeAttemptBuilder.With {

        public boolean awaitsDecision() {
            return !committed && failure.isEmpty();
        }
    }

    public Upgrade {
        // An upgrade that 0.1.0 has started lacks the field.
        failoverSlotClusters = List.copyOf(Objects.requireNonNullElse(failoverSlotClusters, List.of()));
    }

    /** Returns the state of an upgrade that has not begun. */
    public static Upgrade starting(
            ClusterId source, ClusterId target, NodeId publisher, List<ClusterId> failoverSlotClusters) {
        return new Upgrade(
                source,
                target,
                source,
                publisher,
                0,
                0,
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                failoverSlotClusters);
    }

    public boolean hasCutOver() {
        return serving.equals(target);
    }

    public ClusterId subscriber() {
        return hasCutOver() ? source : target;
    }

    /** Returns the attempt of this step; empty if it has not begun, or a later one has. */
    public Optional<Attempt> attemptOf(String step) {
        return lastCutover.filter(cutover -> cutover.step().equals(step));
    }

    /** Returns whether an attempt has begun, and no cluster has resumed writes since. */
    public boolean pausesWrites() {
        return lastCutover.filter(cutover -> cutover.pause().isEmpty()).isPresent();
    }
}
