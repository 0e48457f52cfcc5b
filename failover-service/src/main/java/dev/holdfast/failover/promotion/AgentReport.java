package dev.holdfast.failover.promotion;

import dev.holdfast.model.replication.Exposure;
import dev.holdfast.model.replication.Lsn;
import dev.holdfast.model.replication.NodeConditions;
import dev.holdfast.model.replication.NodeParameters;
import dev.holdfast.model.replication.OrderNumber;
import dev.holdfast.model.replication.Position;
import dev.holdfast.model.replication.Promotable;
import dev.holdfast.model.replication.Synchronous;
import dev.holdfast.model.topology.NodeId;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The newest report of a node's agent.
 *
 * @param accepted the highest order number that the agent has persisted; it refuses lower ones
 * @param promotable how far a standby is on the way to becoming the primary
 * @param upstream from whom a standby receives now
 * @param sender what a primary says of its standbys; empty for others
 * @param exposure what others may lack of its writes, and how much of its lease was left when it reported
 */
public record AgentReport(
        NodeId node,
        OrderNumber accepted,
        Postgres postgres,
        Role role,
        Promotable promotable,
        LogEnd log,
        Optional<NodeId> upstream,
        Optional<Sender> sender,
        Clock clock,
        Exposure exposure,
        Upkeep upkeep,
        Hearing hearing) {

    /**
     * Where the node's log ends.
     *
     * @param position for a stopped node: where it stopped, known only when {@code stoppedCleanly}
     * @param forkedAt where the position's timeline began
     * @param replayed up to where a standby has applied it; empty of others, and when it isn't known
     */
    public record LogEnd(boolean stoppedCleanly, Position position, Lsn forkedAt, Optional<Lsn> replayed) {}

    /**
     * What has been done to the server.
     *
     * @param clonedBy the order that made the present data directory, empty for an original one
     * @param restartedFor the id of the last restart that was ordered, once a server runs that was started since
     * @param parameters which of the declared parameters the server has
     * @param slots for standbys, by name, that agents have made on it
     */
    public record Upkeep(
            Optional<OrderNumber> clonedBy,
            Optional<String> restartedFor,
            Optional<NodeParameters> parameters,
            Set<String> slots) {

        public static final Upkeep NONE = new Upkeep(Optional.empty(), Optional.empty(), Optional.empty(), Set.of());

        public Upkeep {
            slots = Set.copyOf(slots);
        }
    }

    /**
     * How the report was got.
     *
     * @param age since it was asked for
     * @param overdue whether the agent owes the next one: it was asked in vain, or longer ago than one that lives takes
     */
    public record Hearing(Duration age, boolean overdue) {

        /**
         * How long an agent's answer takes that isn't held back, at most: up to 200 ms on the way there and back, a look at the
         * server, and a node that stands still for 400 ms. A node that is gone refuses connections, which is known sooner.
         */
        public static final Duration ANSWER_TAKES = Duration.ofMillis(700);
    }

    public enum Postgres {
        /** There is no data directory. */
        ABSENT,
        STOPPED,
        /** It hasn't come up yet, or is stopping. */
        STARTING,
        /** It has come up, and where its log ends isn't known: it is silent, or has log to apply first. That proves nothing. */
        UP,
        RUNNING,
        /** Stopped by order, and stays so. */
        FENCED,
        CRASHED
    }

    public enum Role {
        PRIMARY,
        STANDBY
    }

    /**
     * What a primary knows of its synchronous replication.
     *
     * @param inForce the settings that every WAL sender has taken up; the older ones are in force nowhere any more
     * @param since the end of the log when they came into force
     * @param flushed up to where each connected standby has flushed
     */
    public record Sender(Synchronous inForce, Lsn since, Map<NodeId, Lsn> flushed) {
        public Sender {
            flushed = Map.copyOf(flushed);
        }
    }

    /** The agent's own monotonic clock when it reported. Another instance has another clock. */
    public record Clock(String instance, Duration reading) {}

    /** The same report, got in another way. */
    public AgentReport with(Hearing other) {
        return new AgentReport(
                node, accepted, postgres, role, promotable, log, upstream, sender, clock, exposure, upkeep, other);
    }

    public Position position() {
        return log.position();
    }

    public Duration age() {
        return hearing.age();
    }

    NodeConditions conditions() {
        return exposure.conditions();
    }

    boolean detached() {
        return promotable == Promotable.DETACHED;
    }

    boolean isPrimary() {
        return postgres == Postgres.RUNNING && role == Role.PRIMARY;
    }

    boolean isConsistentStandby() {
        return postgres == Postgres.RUNNING && role == Role.STANDBY;
    }

    /** Whether its server runs as the primary only under a lease, and that survives a restart of the agent. */
    boolean isLeased() {
        return exposure.lease().isPresent();
    }

    /** Up to where the log is known to go as far as this node has heard; empty when it knows nothing of it. */
    Optional<Lsn> knownEnd() {
        Optional<Lsn> own = Optional.of(position().flushed()).filter(end -> !end.equals(Lsn.ZERO));
        Optional<Lsn> heard = exposure.knownEnd();
        return heard.isPresent() && own.isPresent()
                ? Optional.of(own.get().isBefore(heard.get()) ? heard.get() : own.get())
                : heard.or(() -> own);
    }

    /** One that is fenced is started for it. */
    boolean canBeDetached() {
        return role == Role.STANDBY && (postgres == Postgres.RUNNING || postgres == Postgres.FENCED);
    }

    boolean isDown() {
        return postgres == Postgres.ABSENT
                || postgres == Postgres.STOPPED
                || postgres == Postgres.CRASHED
                || postgres == Postgres.FENCED;
    }
}
