package dev.holdfast.model.traffic;

import static java.util.Objects.requireNonNullElse;

import dev.holdfast.model.id.RegionId;
import dev.holdfast.model.network.Subnet;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Size;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Defines which regions a gateway prefers. Other regions receive the traffic that these cannot handle.
 *
 * @param policy selects the preferred region by node weights ({@code WEIGHTED}), declared sequence ({@code PRIORITY}),
 *     connect time ({@code LATENCY}), client subnet ({@code GEOGRAPHIC}) or gateway location ({@code LOCAL}). Defaults
 *     to {@code WEIGHTED}.
 * @param order regions by preference for {@code PRIORITY}, and fallbacks for {@code GEOGRAPHIC} and {@code LOCAL}.
 *     Unlisted regions come last.
 * @param clients preferred region by client CIDR for {@code GEOGRAPHIC}. The longest prefix wins.
 */
public record RegionPreference(
        RegionPolicy policy,
        @Size(max = 100) List<@NotNull RegionId> order,
        @Size(max = 1000) Map<Subnet, @NotNull RegionId> clients) {

    public RegionPreference {
        policy = requireNonNullElse(policy, RegionPolicy.WEIGHTED);
        order = requireNonNullElse(order, List.of());
        clients = requireNonNullElse(clients, Map.of());
    }

    /**
     * Returns which of {@code others} receives the traffic of an unavailable region. Empty if the traffic is shared, or
     * if latency or a global gateway in front of region-local gateways decides.
     */
    public Optional<RegionId> failoverRegion(Collection<RegionId> others) {
        return switch (policy) {
            case PRIORITY, GEOGRAPHIC -> order.stream().filter(others::contains).findFirst();
            case WEIGHTED, LATENCY, LOCAL -> Optional.empty();
        };
    }
}
