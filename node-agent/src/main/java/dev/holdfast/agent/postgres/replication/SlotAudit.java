package dev.holdfast.agent.postgres.replication;

import dev.holdfast.agent.postgres.PostgresException;
import dev.holdfast.agent.postgres.UpgradeNames;
import dev.holdfast.agent.postgres.config.ManagedSettings;
import dev.holdfast.agent.postgres.process.LocalServer;
import dev.holdfast.agent.postgres.process.ServerObservation;
import dev.holdfast.model.id.DnsLabel;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.network.Endpoint;
import dev.holdfast.model.postgres.NodeProblem;
import dev.holdfast.model.postgres.ReplicationSlot;
import dev.holdfast.model.postgres.ReplicationSlot.Kind;
import dev.holdfast.model.postgres.SlotName;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Drops replication slots that are provably replaceable, and reports those that only their owner can judge (PostgreSQL
 * manual, "Logical Replication Failover"). Not thread-safe.
 */
public final class SlotAudit {

    private static final Logger log = LoggerFactory.getLogger(SlotAudit.class);

    private static final String SOURCE = "replication slots";

    /** Long enough for a client to reconnect, and for the agent to list a new standby. */
    private static final Duration TOLERANCE = Duration.ofSeconds(10);

    /** Each query of the upstream opens a connection. */
    private static final Duration UPSTREAM_INTERVAL = Duration.ofSeconds(5);

    private final LocalServer local;
    private final Map<String, Long> unusedSince = new HashMap<>();
    private final Map<String, Long> unprotectedSince = new HashMap<>();
    private Optional<Long> upstreamQueriedAt = Optional.empty();

    public SlotAudit(LocalServer local) {
        this.local = local;
    }

    /** Discards the findings, because the server has stopped. */
    public void reset() {
        unusedSince.clear();
        unprotectedSince.clear();
        local.problems().clear(SOURCE);
    }

    /**
     * Checks the observed slots, and updates the node's problems.
     *
     * @param upstream the server from which this standby is meant to stream; empty for a primary or a detached standby
     * @throws PostgresException if a query fails; nothing is dropped on its account
     */
    public void run(ServerObservation observed, Optional<Endpoint> upstream) throws PostgresException {
        List<String> streaming = observed.standbys().stream()
                .filter(standby ->
                        standby.state().equals("streaming") && standby.name().matches(DnsLabel.PATTERN))
                .map(standby -> SlotName.of(new NodeId(standby.name())))
                .filter(observed.slots()::contains)
                .toList();
        local.asyncStandbySlots().update(observed.slots(), streaming);

        List<String> unused = lasting(
                unusedSince,
                names(
                        observed,
                        slot -> observed.inRecovery()
                                && !slot.active()
                                && !slot.synced()
                                && slot.kind() != Kind.STANDBY));
        List<NodeProblem> problems = new ArrayList<>();
        add(
                problems,
                "is a standby with unused replication slots, which retain WAL and can hold back vacuum",
                unused.stream().filter(name -> !isDisposable(name)).toList());
        // A standby replaces an invalidated copy by itself.
        add(
                problems,
                "has invalidated replication slots",
                names(observed, slot -> !observed.inRecovery() && slot.invalidated() && slot.kind() != Kind.STANDBY));
        add(
                problems,
                "has an empty synchronized_standby_slots, so the consumers of these slots can get ahead of the standbys",
                lasting(unprotectedSince, streaming.isEmpty() ? List.of() : unprotectedSlots(observed)));
        local.problems().update(SOURCE, problems);

        if (upstream.filter(observed::isStreamingFrom).isPresent()) {
            for (String name : unused) {
                if (isDisposable(name)) {
                    dropUnused(local, name);
                }
            }
            dropReplacedFailoverSlots(observed, upstream.orElseThrow());
        }
    }

    /** An upgrade uses only the slots of the primary and their synchronized copies, and never those of a former primary. */
    private static boolean isDisposable(String slot) {
        return slot.startsWith(UpgradeNames.SLOT_PREFIX);
    }

    private List<String> unprotectedSlots(ServerObservation observed) throws PostgresException {
        List<String> failover =
                names(observed, slot -> !observed.inRecovery() && slot.failover() && !slot.invalidated());
        boolean isProtected = failover.isEmpty()
                || local.queryValue("SELECT 1 WHERE current_setting(?) <> ''", ManagedSettings.STANDBY_SLOTS)
                        .isPresent();
        return isProtected ? List.of() : failover;
    }

    /**
     * Drops the failover slots from the standby's time as the primary that the current primary has too. On PostgreSQL 18.6,
     * one of them stops all slot synchronization. Any other is the only record of its consumer's position, and is kept.
     */
    private void dropReplacedFailoverSlots(ServerObservation observed, Endpoint upstream) throws PostgresException {
        List<String> originals = names(observed, slot -> slot.failover() && !slot.synced() && !slot.active());
        long now = local.poller().now();
        if (originals.isEmpty()
                || upstreamQueriedAt
                        .filter(at -> now - at < UPSTREAM_INTERVAL.toNanos())
                        .isPresent()) {
            return;
        }
        ServerObservation primary =
                local.clientFor(upstream).observe(local.timeouts().call());
        upstreamQueriedAt = Optional.of(now);
        for (String name : names(primary, slot -> !primary.inRecovery() && slot.failover() && !slot.invalidated())) {
            if (originals.contains(name)) {
                dropUnused(local, name);
            }
        }
    }

    /** Repeats the conditions in the statement, because the server may have been promoted since it was observed. */
    static void dropUnused(LocalServer standby, String name) throws PostgresException {
        standby.queryValue("""
                        SELECT slot_name, pg_drop_replication_slot(slot_name) FROM pg_replication_slots
                        WHERE slot_name = ? AND NOT active AND pg_is_in_recovery()""", name)
                .ifPresent(
                        dropped -> log.info("Dropped replication slot {}, which this standby does not need", dropped));
    }

    /** Records the current names, and returns those that were in every call for at least {@link #TOLERANCE}. */
    private List<String> lasting(Map<String, Long> since, List<String> current) {
        long now = local.poller().now();
        since.keySet().retainAll(current);
        return current.stream()
                .filter(name -> now - since.computeIfAbsent(name, _ -> now) >= TOLERANCE.toNanos())
                .toList();
    }

    private static List<String> names(ServerObservation observed, Predicate<ReplicationSlot> filter) {
        return observed.replicationSlots().stream()
                .filter(filter)
                .map(ReplicationSlot::name)
                .toList();
    }

    private static void add(List<NodeProblem> problems, String description, List<String> slots) {
        if (!slots.isEmpty()) {
            problems.add(
                    new NodeProblem(NodeProblem.Type.REPLICATION_SLOT, description + ": " + String.join(", ", slots)));
        }
    }
}
