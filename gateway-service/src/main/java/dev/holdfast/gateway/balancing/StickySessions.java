package dev.holdfast.gateway.balancing;

import dev.holdfast.gateway.routing.Target;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.traffic.StickyCookie;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Resolves sticky sessions to targets.
 *
 * @param scope whether a session is pinned to a node or to a region
 * @param byToken an available node for each {@link SessionToken}; for a region, any of its nodes
 */
record StickySessions(StickyCookie.Scope scope, Map<String, Target> byToken) {

    static StickySessions of(ClusterId cluster, Optional<StickyCookie> declared, List<Target> available) {
        Map<String, Target> byToken = new HashMap<>();
        declared.ifPresent(cookie ->
                available.forEach(target -> byToken.put(SessionToken.of(cluster, cookie.scope(), target), target)));
        return new StickySessions(declared.map(StickyCookie::scope).orElse(StickyCookie.Scope.NODE), byToken);
    }

    /** Returns an untried target with capacity that matches the session, or null if there is none. */
    @Nullable
    Target pick(TierSelector tiers, NodeRequest request, Predicate<Target> hasCapacity) {
        AttemptedNodes attempted = request.attempted();
        NodeId bound = request.boundNode();
        if (bound != null) {
            return tiers.pick(
                    request.key(),
                    attempted,
                    hasCapacity.and(target -> target.id().equals(bound)));
        }
        Target pinned = find(request);
        if (pinned == null) {
            return null;
        }
        return switch (scope) {
            case NODE -> !attempted.includesNodeOf(pinned) && hasCapacity.test(pinned) ? pinned : null;
            case REGION ->
                tiers.pick(
                        request.key(),
                        attempted,
                        hasCapacity.and(target -> target.region().equals(pinned.region())));
        };
    }

    /** Returns whether the session is pinned to exactly this node. */
    boolean isPinnedTo(NodeRequest request, Target target) {
        Target pinned = scope == StickyCookie.Scope.NODE ? find(request) : null;
        return pinned != null && pinned.id().equals(target.id());
    }

    private @Nullable Target find(NodeRequest request) {
        return request.session() == null ? null : byToken.get(request.session());
    }
}
