package dev.holdfast.gateway.balancing;

import dev.holdfast.gateway.routing.Target;
import dev.holdfast.model.topology.ClusterId;
import dev.holdfast.model.topology.StickyCookie;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Where users stay who have been led somewhere before.
 *
 * @param keeps whether that is a node or a region
 * @param byToken a node that can take requests for each {@link SessionToken}; of a region, any one
 */
record Sessions(StickyCookie.Scope keeps, Map<String, Target> byToken) {

    static Sessions of(ClusterId cluster, Optional<StickyCookie> declared, List<Target> available) {
        Map<String, Target> byToken = new HashMap<>();
        declared.ifPresent(cookie ->
                available.forEach(target -> byToken.put(SessionToken.of(cluster, cookie.keeps(), target), target)));
        return new Sessions(declared.map(StickyCookie::keeps).orElse(StickyCookie.Scope.NODE), byToken);
    }

    /** An untried target that has room where the user has been; null when there is none. */
    @Nullable
    Target pick(Tiers tiers, NodeRequest wanted, Predicate<Target> hasRoom) {
        if (wanted.boundNode() != null) {
            return tiers.pick(
                    wanted.key(),
                    wanted.tried(),
                    hasRoom.and(target -> target.id().equals(wanted.boundNode())));
        }
        Target known = find(wanted);
        if (known == null) {
            return null;
        }
        return switch (keeps) {
            case NODE -> !wanted.tried().includesNodeOf(known) && hasRoom.test(known) ? known : null;
            case REGION ->
                tiers.pick(
                        wanted.key(),
                        wanted.tried(),
                        hasRoom.and(target -> target.region().equals(known.region())));
        };
    }

    /** Whether {@code asked} is the one node that the user is kept on. */
    boolean isAt(NodeRequest wanted, Target asked) {
        Target known = keeps == StickyCookie.Scope.NODE ? find(wanted) : null;
        return known != null && known.id().equals(asked.id());
    }

    private @Nullable Target find(NodeRequest wanted) {
        return wanted.session() == null ? null : byToken.get(wanted.session());
    }
}
