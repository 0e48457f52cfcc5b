package dev.holdfast.model.replication;

import static java.util.Objects.requireNonNullElse;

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
 * How a cluster wants its primary replaced. Absent members take the defaults.
 *
 * @param durability default {@code QUORUM}
 * @param synchronousStandbys how many standbys acknowledge each write in quorum durability, at least 1; ignored in async;
 *     default 1
 * @param onCrash what to do when the primary's agent knows that PostgreSQL has exited; default {@code FAIL_OVER}
 * @param maximumLagOnFailover async: how much of the log, in bytes, may be lost without an operator's word; default
 *     1048576 (1 MiB)
 * @param hooks called before and after; default: none
 * @param verification what is compared afterwards; default: nothing
 * @param onStandbyLoss what a primary in quorum durability does without any standby; default {@code WAIT}
 */
public record FailoverPolicy(
        Durability durability,
        @Min(1) @Max(50) Integer synchronousStandbys,
        OnCrash onCrash,
        @Min(0) Long maximumLagOnFailover,
        @Valid Timing timing,
        @Valid Flapping flapping,
        @Size(max = 10) List<@NotNull @Valid FailoverHook> hooks,
        @Valid Verification verification,
        OnStandbyLoss onStandbyLoss) {

    public static final FailoverPolicy DEFAULT =
            new FailoverPolicy(Durability.QUORUM, 1, OnCrash.FAIL_OVER, 1L << 20, Timing.DEFAULT, Flapping.DEFAULT);

    /** What an acknowledged write may rely on. */
    public enum Durability {
        QUORUM,
        ASYNC,
        /** The data is the service's own matter: what counts is that the old primary is fenced. Only of webhook clusters. */
        FENCE
    }

    /** The choice between durability and availability when a quorum primary has no standby. */
    public enum OnStandbyLoss {
        /** Commits wait until a standby returns or an operator degrades the cluster. */
        WAIT,
        /** Commits are acknowledged without a standby until one has caught up. There is no automatic failover meanwhile. */
        DEGRADE
    }

    public enum OnCrash {
        /** Start PostgreSQL again where it was; fail over when observers agree that it stays away. */
        RESTART,
        /** Fail over at once when enough synchronous standbys are ready, else restart. */
        FAIL_OVER
    }

    /**
     * How long each thing may take.
     *
     * @param freshness up to which age a report tells what is; default 1 s
     * @param fence until enough standbys are detached, or a switchover's primary has stopped; default 10 s
     * @param promote until the candidate takes writes; default 10 s
     * @param verify until a write has been read back; default 10 s
     * @param recover until every node follows again, before that is left to the steady state; default 5 min
     * @param lease async: how long the primary may acknowledge without hearing from a controller; default 10 s
     * @param leaseMargin async: what is added before the lease counts as run out, for clocks of different speed; default 1 s
     * @param start until the server of a primary that has exited runs again in its place, before another is promoted; default
     *     30 s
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

        private static final Duration USUAL_START = Duration.ofSeconds(30);

        public static final Timing DEFAULT = new Timing(
                Duration.ofSeconds(1),
                Duration.ofSeconds(10),
                Duration.ofSeconds(10),
                Duration.ofSeconds(10),
                Duration.ofMinutes(5),
                Duration.ofSeconds(10),
                Duration.ofSeconds(1),
                USUAL_START);

        public Timing {
            freshness = requireNonNullElse(freshness, Duration.ofSeconds(1));
            fence = requireNonNullElse(fence, Duration.ofSeconds(10));
            promote = requireNonNullElse(promote, Duration.ofSeconds(10));
            verify = requireNonNullElse(verify, Duration.ofSeconds(10));
            recover = requireNonNullElse(recover, Duration.ofMinutes(5));
            lease = requireNonNullElse(lease, Duration.ofSeconds(10));
            leaseMargin = requireNonNullElse(leaseMargin, Duration.ofSeconds(1));
            start = requireNonNullElse(start, USUAL_START);
        }

        /** With the usual time to start. */
        public Timing(
                Duration freshness,
                Duration fence,
                Duration promote,
                Duration verify,
                Duration recover,
                Duration lease,
                Duration leaseMargin) {
            this(freshness, fence, promote, verify, recover, lease, leaseMargin, USUAL_START);
        }
    }

    /**
     * More than {@code limit} automatic failovers within {@code window} need an operator's acknowledgement.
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
     * What has to be the same on the new primary and on a standby of it, once writes are acknowledged again. It holds nobody up.
     *
     * @param checks default: none
     * @param timeout of each query, and of the wait for a standby before it; default 5 s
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
    }

    /** Without hooks and checks. */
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
                OnStandbyLoss.WAIT);
    }

    /** As it may be shown to anyone. */
    public FailoverPolicy withHiddenSecrets() {
        return with(hooks.stream().map(FailoverHook::withHiddenSecret).toList());
    }

    public FailoverPolicy with(List<FailoverHook> others) {
        return new FailoverPolicy(
                durability,
                synchronousStandbys,
                onCrash,
                maximumLagOnFailover,
                timing,
                flapping,
                others,
                verification,
                onStandbyLoss);
    }

    /** The hook of that name, if one is declared. */
    public Optional<FailoverHook> hook(String name) {
        return hooks.stream().filter(hook -> hook.name().equals(name)).findFirst();
    }
}
