package dev.holdfast.model.policy;

import static java.util.Objects.requireNonNullElse;

import dev.holdfast.model.hook.FailoverHook;
import dev.holdfast.model.id.RegionId;
import dev.holdfast.model.id.ZoneId;
import io.soabase.recordbuilder.core.RecordBuilder;
import jakarta.validation.Valid;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Size;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.hibernate.validator.constraints.time.DurationMax;
import org.hibernate.validator.constraints.time.DurationMin;

/**
 * The failover settings of a cluster. Omitted fields take their defaults.
 *
 * @param durability {@code QUORUM} uses synchronous replication. {@code ASYNC} can lose acknowledged writes.
 *     {@code FENCE} is for webhook clusters only. Defaults to {@code QUORUM}.
 * @param synchronousStandbys number of standbys that must flush each commit in {@code QUORUM} durability. The cluster
 *     needs at least one more node than this, unless it has a single node and {@code onStandbyLoss} is {@code DEGRADE}.
 *     Defaults to {@code 1}.
 * @param onCrash action when the primary's server exits. {@code FAIL_OVER} falls back to a restart if too few standbys
 *     are ready. Defaults to {@code FAIL_OVER}.
 * @param maximumLagOnFailover maximum WAL lag for an automatic failover in {@code ASYNC} durability, in bytes. Defaults
 *     to {@code 1048576}.
 * @param timing timeouts of the failover phases
 * @param flapping limit on repeated automatic failovers
 * @param hooks HTTP hooks called before or after a failover or switchover. Defaults to none.
 * @param verification consistency checks run after promotion. Defaults to none.
 * @param onStandbyLoss what a {@code QUORUM} primary does without any standby. {@code WAIT} blocks commits.
 *     {@code DEGRADE} acknowledges them alone until a standby has caught up. Defaults to {@code WAIT}.
 * @param failureDomain largest unit whose loss the cluster must survive. With {@code ZONE} or {@code REGION}, which
 *     require {@code QUORUM} durability, synchronous standbys are chosen outside that of the primary while one is
 *     connected. Defaults to {@code NODE}.
 */
@RecordBuilder
@RecordBuilder.Options(inheritComponentAnnotations = false)
public record FailoverPolicy(
        Durability durability,
        @Min(1) @Max(50) Integer synchronousStandbys,
        OnCrash onCrash,
        @Min(0) Long maximumLagOnFailover,
        @Valid Timing timing,
        @Valid Flapping flapping,
        @Size(max = 10) List<@NotNull @Valid FailoverHook> hooks,
        @Valid Verification verification,
        OnStandbyLoss onStandbyLoss,
        FailureDomain failureDomain)
        implements FailoverPolicyBuilder.With {

    public static final FailoverPolicy DEFAULT = new FailoverPolicy(
            Durability.QUORUM,
            1,
            OnCrash.FAIL_OVER,
            1L << 20,
            Timing.DEFAULT,
            Flapping.DEFAULT,
            List.of(),
            Verification.NONE,
            OnStandbyLoss.WAIT,
            FailureDomain.NODE);

    /** Returns whether {@code nodes} nodes can provide the synchronous standbys, or are a single node that needs none. */
    public boolean fitsNodeCount(int nodes) {
        return nodes > synchronousStandbys || (nodes == 1 && onStandbyLoss == OnStandbyLoss.DEGRADE);
    }

    /** The durability guarantee of an acknowledged write. */
    public enum Durability {
        QUORUM,
        ASYNC,
        /**
         * The service manages its own data, and Holdfast only ensures that the old primary is fenced. Webhook clusters
         * only.
         */
        FENCE
    }

    /** The choice between durability and availability when a quorum primary has no standby. */
    public enum OnStandbyLoss {
        /** Commits wait until a standby returns or an operator degrades the cluster. */
        WAIT,
        /** Commits are acknowledged without a standby until one has caught up. There is no automatic failover meanwhile. */
        DEGRADE
    }

    /** The unit whose loss a cluster must survive. Synchronous standbys are chosen outside that of the primary. */
    public enum FailureDomain {
        NODE,
        ZONE,
        REGION;

        /** Returns the site that fails together with a node in this zone; empty for {@code NODE}. */
        public Optional<Site> siteOf(RegionId region, ZoneId zone) {
            return switch (this) {
                case NODE -> Optional.empty();
                case ZONE -> Optional.of(Site.of(region, zone));
                case REGION -> Optional.of(Site.of(region));
            };
        }
    }

    public enum OnCrash {
        /** Restart PostgreSQL in place, and fail over if the observers agree that it remains down. */
        RESTART,
        /** Fail over immediately if enough synchronous standbys are ready; otherwise restart. */
        FAIL_OVER
    }

    /**
     * The timeouts of a failover.
     *
     * @param freshness maximum age of a usable agent report. Defaults to {@code 1s}.
     * @param fence time allowed to detach the standbys, or to stop the primary in a switchover. Defaults to
     *     {@code 10s}.
     * @param promote time allowed for the candidate to accept writes. Defaults to {@code 10s}.
     * @param verify time allowed to write and read back a test row. Defaults to {@code 10s}.
     * @param recover time that the failover waits for the remaining nodes to rejoin. Defaults to {@code 5m}.
     * @param lease time that an {@code ASYNC} primary may accept writes without contact with a controller. Defaults to
     *     {@code 10s}.
     * @param leaseMargin extra wait after the lease expires, to allow for clock drift. Must be shorter than
     *     {@code lease}. Defaults to {@code 1s}.
     * @param start time allowed for a crashed primary to restart before another node is promoted. Defaults to
     *     {@code 30s}.
     */
    public record Timing(
            @DurationMin(millis = 100) @DurationMax(minutes = 1)
            Duration freshness,

            @DurationMin(millis = 100) @DurationMax(minutes = 10)
            Duration fence,

            @DurationMin(millis = 100) @DurationMax(minutes = 10)
            Duration promote,

            @DurationMin(millis = 100) @DurationMax(minutes = 10)
            Duration verify,

            @DurationMin(millis = 100) @DurationMax(hours = 24)
            Duration recover,

            @DurationMin(seconds = 1) @DurationMax(minutes = 10)
            Duration lease,

            @DurationMin(millis = 100) @DurationMax(minutes = 1)
            Duration leaseMargin,

            @DurationMin(millis = 100) @DurationMax(hours = 24)
            Duration start) {

        private static final Duration DEFAULT_START_TIMEOUT = Duration.ofSeconds(30);

        @SuppressWarnings("NullAway") // The constructor replaces null with the default.
        public static final Timing DEFAULT = new Timing(null, null, null, null, null, null, null, null);

        public Timing {
            freshness = requireNonNullElse(freshness, Duration.ofSeconds(1));
            fence = requireNonNullElse(fence, Duration.ofSeconds(10));
            promote = requireNonNullElse(promote, Duration.ofSeconds(10));
            verify = requireNonNullElse(verify, Duration.ofSeconds(10));
            recover = requireNonNullElse(recover, Duration.ofMinutes(5));
            lease = requireNonNullElse(lease, Duration.ofSeconds(10));
            leaseMargin = requireNonNullElse(leaseMargin, Duration.ofSeconds(1));
            start = requireNonNullElse(start, DEFAULT_START_TIMEOUT);
        }
    }

    /**
     * Flap protection: more than {@code limit} automatic failovers within {@code window} require an operator's
     * acknowledgment.
     *
     * @param limit number of automatic failovers within {@code window} beyond which an operator must acknowledge.
     *     Defaults to {@code 3}.
     * @param window period over which failovers are counted. Defaults to {@code 1h}.
     */
    public record Flapping(
            @Min(1) @Max(1000) Integer limit,

            @DurationMin(seconds = 1) @DurationMax(hours = 24 * 7)
            Duration window) {

        public static final Flapping DEFAULT = new Flapping(3, Duration.ofHours(1));

        public Flapping {
            limit = requireNonNullElse(limit, 3);
            window = requireNonNullElse(window, Duration.ofHours(1));
        }
    }

    /**
     * The consistency checks that compare the new primary with a standby once writes are acknowledged again. They do
     * not block clients.
     *
     * @param checks queries that must return the same result on the new primary and a standby. Defaults to none.
     * @param timeout time allowed for each query, and for the standby to catch up before it. Defaults to {@code 5s}.
     */
    public record Verification(
            @Size(max = 20) List<@NotNull @Valid ConsistencyCheck> checks,

            @DurationMin(millis = 100) @DurationMax(minutes = 1)
            Duration timeout) {

        public static final Verification NONE = new Verification(List.of(), Duration.ofSeconds(5));

        public Verification {
            checks = requireNonNullElse(checks, List.of());
            timeout = requireNonNullElse(timeout, Duration.ofSeconds(5));
        }
    }

    public FailoverPolicy {
        durability = requireNonNullElse(durability, Durability.QUORUM);
        synchronousStandbys = requireNonNullElse(synchronousStandbys, 1);
        onCrash = requireNonNullElse(onCrash, OnCrash.FAIL_OVER);
        maximumLagOnFailover = requireNonNullElse(maximumLagOnFailover, 1L << 20);
        timing = requireNonNullElse(timing, Timing.DEFAULT);
        flapping = requireNonNullElse(flapping, Flapping.DEFAULT);
        hooks = requireNonNullElse(hooks, List.of());
        verification = requireNonNullElse(verification, Verification.NONE);
        onStandbyLoss = requireNonNullElse(onStandbyLoss, OnStandbyLoss.WAIT);
        failureDomain = requireNonNullElse(failureDomain, FailureDomain.NODE);
    }

    /** Returns the hook with this name, if it is declared. */
    public Optional<FailoverHook> hook(String name) {
        return hooks.stream().filter(hook -> hook.name().equals(name)).findFirst();
    }
}
