package dev.holdfast.api.agent;

import static java.util.Objects.requireNonNullElse;

import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import dev.holdfast.api.VisibleText;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.network.Endpoint;
import dev.holdfast.model.objects.InitdbOptions;
import dev.holdfast.model.postgres.SlotName;
import dev.holdfast.model.postgres.WalPosition;
import dev.holdfast.model.replication.FencingToken;
import dev.holdfast.model.replication.SyncQuorum;
import jakarta.validation.Valid;
import jakarta.validation.constraints.NotBlank;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Pattern;
import jakarta.validation.constraints.Size;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;

/** The action of an agent command. */
@JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "type")
@JsonSubTypes({
    @JsonSubTypes.Type(value = CommandAction.Create.class, name = "CREATE"),
    @JsonSubTypes.Type(value = CommandAction.Restore.class, name = "RESTORE"),
    @JsonSubTypes.Type(value = CommandAction.Detach.class, name = "DETACH"),
    @JsonSubTypes.Type(value = CommandAction.Prepare.class, name = "PREPARE"),
    @JsonSubTypes.Type(value = CommandAction.Promote.class, name = "PROMOTE"),
    @JsonSubTypes.Type(value = CommandAction.Follow.class, name = "FOLLOW"),
    @JsonSubTypes.Type(value = CommandAction.Fence.class, name = "FENCE"),
    @JsonSubTypes.Type(value = CommandAction.Resume.class, name = "RESUME"),
    @JsonSubTypes.Type(value = CommandAction.Synchronize.class, name = "SYNCHRONIZE"),
    @JsonSubTypes.Type(value = CommandAction.Reinitialize.class, name = "REINITIALIZE"),
    @JsonSubTypes.Type(value = CommandAction.Verify.class, name = "VERIFY"),
    @JsonSubTypes.Type(value = CommandAction.Restart.class, name = "RESTART"),
    @JsonSubTypes.Type(value = CommandAction.Configure.class, name = "CONFIGURE"),
    @JsonSubTypes.Type(value = CommandAction.DropSlots.class, name = "DROP_SLOTS"),
    @JsonSubTypes.Type(value = CommandAction.Lease.class, name = "LEASE"),
    @JsonSubTypes.Type(value = CommandAction.Release.class, name = "RELEASE")
})
public sealed interface CommandAction {

    /**
     * Initializes a new database system in an empty data directory and starts it as the primary.
     *
     * @param initdb the locale; empty for {@code C}
     */
    record Create(Map<String, String> parameters, Optional<@Valid InitdbOptions> initdb) implements CommandAction {

        public Create {
            parameters = Map.copyOf(requireNonNullElse(parameters, Map.of()));
        }

        public Create(Map<String, String> parameters) {
            this(parameters, Optional.empty());
        }

        public Create() {
            this(Map.of());
        }
    }

    /**
     * Replaces the data of a stopped server with the database that a job has staged, and starts it as a primary. The old
     * data directory is retained.
     *
     * @param parameters as in {@link Configure}
     * @param synchronous the quorum that all commits wait for; default none
     */
    record Restore(@NotNull UUID job, @NotNull Map<String, String> parameters, SyncQuorum synchronous)
            implements CommandAction {

        public Restore {
            synchronous = requireNonNullElse(synchronous, SyncQuorum.NONE);
        }
    }

    /**
     * Stops a standby from streaming and reports its last received position. After the response, the upstream receives
     * no further acknowledgments from this node. The standby remains detached until a {@link Follow} in this or a later
     * epoch.
     *
     * @param synchronous the quorum that commits wait for if the node is promoted, configured in advance; may be empty
     */
    record Detach(SyncQuorum synchronous) implements CommandAction {

        public Detach {
            synchronous = requireNonNullElse(synchronous, SyncQuorum.NONE);
        }

        public Detach() {
            this(SyncQuorum.NONE);
        }
    }

    /**
     * Prepares a standby for promotion while it continues streaming. After promotion, all commits wait for
     * {@code synchronous}.
     */
    record Prepare(@NotNull SyncQuorum synchronous) implements CommandAction {}

    /** Promotes a standby that was detached or prepared in this epoch. All commits wait for {@code synchronous}. */
    record Promote(@NotNull SyncQuorum synchronous) implements CommandAction {}

    /**
     * Makes the node a standby of the upstream. A former primary is stopped first. A node with diverged WAL is rewound,
     * or cloned if rewinding is impossible.
     */
    record Follow(@NotNull NodeId upstream, @NotNull Endpoint address) implements CommandAction {}

    /** Stops PostgreSQL, terminates all sessions, and keeps the server stopped. */
    record Fence(@NotNull FenceMode mode) implements CommandAction {}

    /**
     * Starts PostgreSQL in its previous role. A primary accepts clients once its synchronous standbys have caught up.
     *
     * @param minimumPosition a stopped primary is started only if its WAL reaches this position, which a standby has
     *     flushed
     */
    record Resume(Optional<WalPosition> minimumPosition) implements CommandAction {

        public Resume() {
            this(Optional.empty());
        }
    }

    /** Sets the synchronous standbys that commits on the primary wait for. */
    record Synchronize(@NotNull SyncQuorum synchronous) implements CommandAction {}

    /**
     * Clones the node from the upstream and makes it a standby. The existing data directory is retained.
     *
     * @param since an existing clone is sufficient if it was made in this epoch with at least this fencing token; if
     *     empty, any clone from this epoch is sufficient
     */
    record Reinitialize(@NotNull NodeId upstream, @NotNull Endpoint address, Optional<FencingToken> since)
            implements CommandAction {}

    /**
     * Writes a row with the command's fencing token on the primary, waits for the synchronous standbys, and reads it
     * back.
     */
    record Verify() implements CommandAction {}

    /**
     * Shuts PostgreSQL down cleanly and starts it in the same role. A primary accepts clients as after {@link Resume}.
     *
     * @param id identifies the restart; a server is restarted only once for each ID
     */
    record Restart(
            @NotBlank
            @Size(max = MAX_RESTART_ID_LENGTH)
            @Pattern(regexp = VisibleText.PATTERN, message = VisibleText.MESSAGE)
            String id)
            implements CommandAction {}

    /** Drops the primary's replication slots for standbys that are not in the cluster, and terminates their streams. */
    record DropSlots(@NotNull @Size(max = MAX_SLOTS) Set<@Pattern(regexp = SlotName.PATTERN) String> names)
            implements CommandAction {

        public DropSlots {
            names = Set.copyOf(names);
        }
    }

    /** An upper bound on the number of replication slots of a server. */
    int MAX_SLOTS = 1000;

    /**
     * Sets these parameters and removes those of earlier commands. Parameters that require a restart remain pending.
     */
    record Configure(@NotNull Map<String, String> parameters) implements CommandAction {

        public Configure {
            parameters = Map.copyOf(parameters);
        }
    }

    /** In characters; far longer than an operation ID. */
    int MAX_RESTART_ID_LENGTH = 100;

    /**
     * Grants a lease until {@code until}. From then on, the node runs as primary only while it holds a valid lease. A
     * candidate acquires a lease before it is promoted.
     *
     * @param instance the agent instance whose clock {@code until} refers to; other instances do not accept the lease
     * @param until the expiry time, expressed as the {@code uptime} in the agent's reports
     */
    record Lease(@NotNull String instance, @NotNull Duration until) implements CommandAction {}

    /** Removes the primary's lease requirement, because enough standbys acknowledge each write. */
    record Release() implements CommandAction {}

    /** The PostgreSQL shutdown mode. */
    enum FenceMode {
        /** Terminates sessions and writes a shutdown checkpoint. Falls back to {@link #IMMEDIATE} after a timeout. */
        FAST,
        /** Stops immediately. The next start performs crash recovery. */
        IMMEDIATE
    }
}
