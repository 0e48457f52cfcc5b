package dev.holdfast.gateway.balancing;

import dev.holdfast.gateway.routing.Target;
import java.util.ArrayList;
import java.util.List;

/**
 * The nodes on which a request has been attempted, in order.
 *
 * @param counted the number of attempts that count toward the limit
 */
public record AttemptedNodes(List<Target> targets, int counted) {

    public static final AttemptedNodes NONE = new AttemptedNodes(List.of(), 0);

    public AttemptedNodes {
        targets = List.copyOf(targets);
    }

    public AttemptedNodes with(Target target) {
        List<Target> more = new ArrayList<>(targets);
        more.add(target);
        return new AttemptedNodes(more, counted + 1);
    }

    /** Returns a copy in which one attempt fewer counts. */
    public AttemptedNodes discounted() {
        return new AttemptedNodes(targets, counted - 1);
    }

    boolean includesNodeOf(Target target) {
        return targets.stream().anyMatch(attempted -> attempted.id().equals(target.id()));
    }

    boolean includesZoneOf(Target target) {
        return targets.stream()
                .anyMatch(attempted -> attempted.zone().equals(target.zone())
                        && attempted.region().equals(target.region()));
    }
}
