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
 * @param durability default {@code QUORUM}
 * @param synchronousStandbys the number of standbys that acknowledge each write, at least 1; ignored in async mode;
 *     default 1
 * @param onCrash the action when the agent reports that the primary has exited; default {@code FAIL_OVER}
 * @param maximumLagOnFailover async mode: the bytes of WAL that may be lost without operator approval; default 1048576
 *     (1 MiB)
 * @param hooks the hooks that are called before and after a failover; default: none
 * @param verification the consistency checks that run after a failover; default: none
 * @param onStandbyLoss the behavior of a quorum primary that has no standby; default {@code WAIT}
 * @param failureDomain the largest unit whose loss a quorum cluster must survive; default {@code NODE}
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

    public static final FailoverPolicy DEFAULT =
            new FailoverPolicy(Durability.QUORUM, 1, OnCrash.FAIL_OVER, 1L << 20, Timing.DEFAULT, Flapping.DEFAULT);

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
     * @param freshness the maximum age at which an agent report is considered current; default 1 s
     * @param fence the time to detach enough standbys, or to stop the primary in a switchover; default 10 s
     * @param promote the time for the candidate to accept writes; default 10 s
     * @param verify the time to write and read back a test row; default 10 s
     * @param recover the time for all nodes to rejoin, after which this is left to the steady state; default 5 min
     * @param lease async mode: how long the primary may acknowledge writes without a controller; default 10 s
     * @param leaseMargin async mode: the allowance for clock drift before a lease counts as expired; default 1 s
     * @param start the time for a crashed primary to restart in place before a standby is promoted; default 30 s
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

        /** Creates timeouts with the default start timeout. */
        public Timing(
                Duration freshness,
                Duration fence,
                Duration promote,
                Duration verify,
                Duration recover,
                Duration lease,
                Duration leaseMargin) {
            this(freshness, fence, promote, verify, recover, lease, leaseMargin, DEFAULT_START_TIMEOUT);
        }
    }

    /**
     * Flap protection: more than {@code limit} automatic failovers within {@code window} require an operator's
     * acknowledgment.
     *
     * @param limit default 3
     * @param window default 1 h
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
     * @param checks default: none
     * @param timeout applies separately to each query and to the wait for the standby before it; default 5 s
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

    /** Creates a policy without hooks or consistency checks. */
    public FailoverPolicy(
            Durability durability,
            Integer synchronousStandbys,
            OnCrash onCrash,
            Long maximumLagOnFailover,
            Timing timing,
            Flapping flapping) {
        this(
                durability,
                synchronousStandbys,
                onCrash,
                maximumLagOnFailover,
                timing,
                flapping,
                List.of(),
                Verification.NONE,
                OnStandbyLoss.WAIT,
                FailureDomain.NODE);
    }

    /** Returns a copy with secrets masked. */
    public FailoverPolicy withMaskedSecrets() {
        return with(hooks.stream().map(FailoverHook::withMaskedSecret).toList());
    }

    public FailoverPolicy with(List<FailoverHook> newHooks) {
        return withHooks(newHooks);
    }

    /** Returns the hook with this name, if it is declared. */
    public Optional<FailoverHook> hook(String name) {
        return hooks.stream().filter(hook -> hook.name().equals(name)).findFirst();
    }
}
