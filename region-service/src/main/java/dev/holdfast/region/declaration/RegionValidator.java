package dev.holdfast.region.declaration;

import dev.holdfast.api.RegionSpec;
import dev.holdfast.api.problem.ProblemCode;
import dev.holdfast.model.id.RegionId;
import dev.holdfast.model.id.ZoneId;
import dev.holdfast.model.topology.Node;
import dev.holdfast.region.model.deployment.Host;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Validates a region declaration beyond its field-level constraints. */
public final class RegionValidator {

    private RegionValidator() {}

    /** Validates a declaration against the nodes and hosts that are currently in the region. */
    public static void check(
            RegionId id, RegionSpec declared, List<Node> nodes, List<Host> hosts, Violations violations) {
        violations.checkId(declared.id(), id);
        declared.displayName().ifPresent(name -> {
            TextValidator.check("displayName", name, violations);
            if (name.isBlank()) {
                violations.add("displayName", "must not be blank; omit it to display the ID");
            }
        });
        TextValidator.checkLabels("labels", declared.labels(), violations);
        Set<ZoneId> zones = new HashSet<>();
        for (int i = 0; i < declared.zones().size(); i++) {
            if (!zones.add(declared.zones().get(i))) {
                violations.add("zones[" + i + "]", "is listed more than once");
            }
        }
        checkRemovedZonesUnused("node", nodes.stream().map(Node::zone), zones, violations);
        checkRemovedZonesUnused("host", hosts.stream().map(Host::zone), zones, violations);
    }

    private static void checkRemovedZonesUnused(
            String resourceKind, Stream<ZoneId> used, Set<ZoneId> remaining, Violations violations) {
        Map<ZoneId, Long> stranded = used.filter(zone -> !remaining.contains(zone))
                .collect(Collectors.groupingBy(Function.identity(), TreeMap::new, Collectors.counting()));
        stranded.forEach((zone, count) -> violations.addConflict(
                ProblemCode.ZONE_IN_USE,
                "zones",
                "zone " + zone + " still has " + count + " " + resourceKind + (count == 1 ? "" : "s")
                        + "; move or delete them first"));
    }
}
