package dev.holdfast.api.agent;

import static java.util.Objects.requireNonNullElse;

import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import dev.holdfast.api.VisibleText;
import dev.holdfast.model.replication.OrderNumber;
import dev.holdfast.model.replication.Position;
import dev.holdfast.model.replication.SlotName;
import dev.holdfast.model.replication.Synchronous;
import dev.holdfast.model.topology.Endpoint;
import dev.holdfast.model.topology.NodeId;
import jakarta.validation.constraints.NotBlank;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Pattern;
import jakarta.validation.constraints.Size;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** What an agent is ordered to do. */
@JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "type")
@JsonSubTypes({
    @JsonSubTypes.Type(value = OrderAction.Create.class, name = "CREATE"),
    @JsonSubTypes.Type(value = OrderAction.Detach.class, name = "DETACH"),
    @JsonSubTypes.Type(value = OrderAction.Prepare.class, name = "PREPARE"),
    @JsonSubTypes.Type(value = OrderAction.Promote.class, name = "PROMOTE"),
    @JsonSubTypes.Type(value = OrderAction.Follow.class, name = "FOLLOW"),
    @JsonSubTypes.Type(value = OrderAction.Fence.class, name = "FENCE"),
    @JsonSubTypes.Type(value = OrderAction.Resume.class, name = "RESUME"),
    @JsonSubTypes.Type(value = OrderAction.Synchronise.class, name = "SYNCHRONISE"),
    @JsonSubTypes.Type(value = OrderAction.Reinitialise.class, name = "REINITIALISE"),
    @JsonSubTypes.Type(value = OrderAction.Verify.class, name = "VERIFY"),
    @JsonSubTypes.Type(value = OrderAction.Restart.class, name = "RESTART"),
    @JsonSubTypes.Type(value = OrderAction.Configure.class, name = "CONFIGURE"),
    @JsonSubTypes.Type(value = OrderAction.DropSlots.class, name = "DROP_SLOTS"),
    @JsonSubTypes.Type(value = OrderAction.Lease.class, name = "LEASE"),
    @JsonSubTypes.Type(value = OrderAction.Release.class, name = "RELEASE")
})
public sealed interface OrderAction {

    /** Make a new, empty database system in an empty data directory, and run it as the primary. */
    record Create() implements OrderAction {}

    /**
     * As a standby, receive nothing more, and say up to where the log was received. From the answer on the upstream gets no
     * acknowledgement from here. Stays so until a {@link Follow} of this epoch or a later one.
     *
     * @param synchronous whom commits are to wait for if the node is promoted, so that it is ready for that; may claim nothing
     */
    record Detach(Synchronous synchronous) implements OrderAction {

        public Detach {
            synchronous = requireNonNullElse(synchronous, Synchronous.NONE);
        }

        public Detach() {
            this(Synchronous.NONE);
        }
    }

    /**
     * As a standby, be ready to be promoted, and go on receiving until then. Commits will wait for {@code synchronous} from the
     * first on.
     */
    record Prepare(@NotNull Synchronous synchronous) implements OrderAction {}

    /** As a standby detached or prepared in this epoch, become the primary; commits wait for {@code synchronous} from the first on. */
    record Promote(@NotNull Synchronous synchronous) implements OrderAction {}

    /** Be a standby of that upstream. A former primary is stopped first; what has diverged is rewound, else cloned. */
    record Follow(@NotNull NodeId upstream, @NotNull Endpoint address) implements OrderAction {}

    /** Stop PostgreSQL, end every session, and stay stopped. */
    record Fence(@NotNull FenceMode mode) implements OrderAction {}

    /**
     * Start PostgreSQL in the role it had; a primary admits clients when its synchronous standbys have all it has.
     *
     * @param minimumPosition a stopped primary is started only if its WAL reaches this position, which a standby has flushed
     */
    record Resume(Optional<Position> minimumPosition) implements OrderAction {

        @SuppressWarnings("OptionalAssignedToNull") // An absent JSON field reaches the constructor as null.
        public Resume {
            minimumPosition = requireNonNullElse(minimumPosition, Optional.empty());
        }

        public Resume() {
            this(Optional.empty());
        }
    }

    /** As the primary, let commits wait for these standbys from now on. */
    record Synchronise(@NotNull Synchronous synchronous) implements OrderAction {}

    /**
     * Clone anew from that upstream and be its standby, whatever is in the data directory, which is kept.
     *
     * @param since data that an order of this epoch and of this number or a higher one has cloned are new enough; empty: any
     *     of this epoch
     */
    record Reinitialise(@NotNull NodeId upstream, @NotNull Endpoint address, Optional<OrderNumber> since)
            implements OrderAction {

        @SuppressWarnings("OptionalAssignedToNull") // Absent in the document reaches the constructor as null.
        public Reinitialise {
            since = requireNonNullElse(since, Optional.empty());
        }

        public Reinitialise(NodeId upstream, Endpoint address) {
            this(upstream, address, Optional.empty());
        }
    }

    /** As the primary, write a row with the number of the order, waiting for the synchronous standbys, and read it back. */
    record Verify() implements OrderAction {}

    /**
     * Stop PostgreSQL in good order and start it in the role it has; a primary admits clients as after {@link Resume}.
     *
     * @param id names the restart: a server that has been restarted for it is left alone
     */
    record Restart(
            @NotBlank @Size(max = MAX_RESTART_ID) @Pattern(regexp = VisibleText.PATTERN, message = VisibleText.MESSAGE)
            String id)
            implements OrderAction {}

    /** As the primary, keep no log any more for standbys that are none of the cluster's, and end their streams. */
    record DropSlots(@NotNull @Size(max = MAX_SLOTS) Set<@Pattern(regexp = SlotName.PATTERN) String> names)
            implements OrderAction {

        public DropSlots {
            names = Set.copyOf(names);
        }
    }

    /** More than a server can have. */
    int MAX_SLOTS = 1000;

    /** Have these parameters in the configuration, and no others of a former order; what needs a restart waits for one. */
    record Configure(@NotNull Map<String, String> parameters) implements OrderAction {

        public Configure {
            parameters = Map.copyOf(parameters);
        }
    }

    /** Characters; far more than an operation's id has. */
    int MAX_RESTART_ID = 100;

    /**
     * From now on run as the primary only while a lease runs, and this one until {@code until}. A node that is about to be
     * promoted takes one before.
     *
     * @param instance of the agent by whose clock {@code until} is meant; another one doesn't take it
     * @param until as the {@code uptime} of its reports
     */
    record Lease(@NotNull String instance, @NotNull Duration until) implements OrderAction {}

    /** As the primary, need no lease any more: enough standbys acknowledge each write. */
    record Release() implements OrderAction {}

    /** How PostgreSQL is stopped. */
    enum FenceMode {
        /** Sessions end, and a last checkpoint is written; if that takes too long, as {@link #IMMEDIATE}. */
        FAST,
        /** At once, as in a crash; the next start recovers. */
        IMMEDIATE
    }
}
