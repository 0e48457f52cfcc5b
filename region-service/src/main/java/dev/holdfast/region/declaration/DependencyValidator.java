package dev.holdfast.region.declaration;

import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.topology.ClusterSpec;
import java.util.List;

/** Validates {@code check.dependsOn}: the referenced clusters must exist and must not form a cycle. */
final class DependencyValidator {

    private static final String FIELD = "check.dependsOn";

    private DependencyValidator() {}

    static void check(ClusterId id, ClusterSpec declared, ExistingResources existing, Violations violations) {
        List<ClusterId> dependencies = declared.check().dependsOn();
        if (!dependencies.isEmpty() && declared.hasPrimary()) {
            violations.add(
                    FIELD,
                    "applies only to clusters without a primary, because failover "
                            + "does not depend on other clusters; remove it");
            return;
        }
        for (int i = 0; i < dependencies.size(); i++) {
            ClusterId other = dependencies.get(i);
            String field = FIELD + "[" + i + "]";
            if (other == null) {
                continue;
            }
            if (other.equals(id)) {
                violations.add(field, "must not reference the cluster itself");
            } else if (!existing.dependencies().containsKey(other)) {
                violations.add(field, "cluster " + other + " is not declared; declare it first");
            } else if (existing.dependsOn(other, id)) {
                violations.add(
                        field,
                        "creates a dependency cycle: " + other
                                + " depends on this cluster directly or transitively; remove one of the dependencies");
            }
        }
    }
}
