package dev.holdfast.model.traffic;

import static java.util.Objects.requireNonNullElse;

import jakarta.validation.Valid;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import java.time.Duration;
import java.util.Optional;
import org.hibernate.validator.constraints.time.DurationMax;
import org.hibernate.validator.constraints.time.DurationMin;

/**
 * The load balancing settings of a cluster.
 *
 * @param policy load balancing algorithm. Defaults to {@code WEIGHTED_ROUND_ROBIN}.
 * @param hashKey request attribute hashed by {@code CONSISTENT_HASH}. Defaults to the client address.
 * @param hashBalanceFactor percentage of its share of the in-flight requests above which {@code CONSISTENT_HASH} skips
 *     a node, such as 150. Skipping breaks session affinity. Defaults to no limit.
 * @param panicThreshold percentage of available nodes below which traffic also goes to unhealthy nodes that are not
 *     ejected. 0 disables it. Defaults to {@code 50}.
 * @param preferZone whether gateways prefer nodes in their own zone, as capacity allows. Defaults to {@code false}.
 * @param slowStart time over which a new node ramps from a tenth to its full traffic share. Defaults to {@code 0s}.
 * @param stickyCookie cookie that pins a client to one node or region. Disabled by default.
 * @param regions preference among regions. Defaults to none.
 */
public record Balancing(
        BalancingPolicy policy,
        Optional<@Valid HashKey> hashKey,
        Optional<@Min(100) @Max(10_000) Integer> hashBalanceFactor,
        @Min(0) @Max(100) Integer panicThreshold,
        Boolean preferZone,
        @DurationMin(millis = 0) @DurationMax(hours = 1) Duration slowStart,
        Optional<@Valid StickyCookie> stickyCookie,
        Optional<@Valid RegionPreference> regions) {

    public static final Balancing DEFAULT = new Balancing(BalancingPolicy.WEIGHTED_ROUND_ROBIN, Optional.empty(), 50);

    public Balancing {
        policy = requireNonNullElse(policy, BalancingPolicy.WEIGHTED_ROUND_ROBIN);
        panicThreshold = requireNonNullElse(panicThreshold, 50);
        preferZone = requireNonNullElse(preferZone, false);
        slowStart = requireNonNullElse(slowStart, Duration.ZERO);
    }

    /** Creates settings without a load bound, zone preference, slow start or sticky cookie. */
    public Balancing(BalancingPolicy policy, Optional<HashKey> hashKey, Integer panicThreshold) {
        this(
                policy,
                hashKey,
                Optional.empty(),
                panicThreshold,
                false,
                Duration.ZERO,
                Optional.empty(),
                Optional.empty());
    }

    /** Returns a copy with this region preference. */
    public Balancing with(RegionPreference preference) {
        return new Balancing(
                policy,
                hashKey,
                hashBalanceFactor,
                panicThreshold,
                preferZone,
                slowStart,
                stickyCookie,
                Optional.of(preference));
    }
}
