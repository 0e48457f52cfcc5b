package dev.holdfast.gateway.balancing;

import dev.holdfast.gateway.routing.Target;
import java.util.ArrayList;
import java.util.List;

/** The nodes on which a request has been attempted, in order. */
public record AttemptedNodes(List<Target> targets) {

    public static final AttemptedNodes NONE = new AttemptedNodes(List.of());

    public AttemptedNodes {
        targets = List.copyOf(targets);
    }

    public AttemptedNodes with(Target target) {
        List<Target> more = new ArrayList<>(targets);
        more.add(target);
        return new AttemptedNodes(more);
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
