package dev.holdfast.region.declaration;

import dev.holdfast.api.problem.ProblemCode;
import dev.holdfast.api.problem.ProblemException;
import dev.holdfast.model.id.ClusterId;
import java.util.List;
import java.util.Optional;

/**
 * The {@code confirm} parameter of a request, which repeats the ID of the resource to allow a destructive change.
 *
 * @param id empty if the request has no such parameter
 */
public record Confirmation(Optional<ClusterId> id) {

    /**
     * Records a {@code confirmation-required} conflict if the change is destructive and not confirmed, or if the
     * request confirms another resource.
     *
     * @param effects the destructive effects, each a phrase such as "stops 3 instances"; empty if there are none
     */
    public void check(ClusterId resource, List<String> effects, Violations violations) {
        if (id.equals(Optional.of(resource)) || (id.isEmpty() && effects.isEmpty())) {
            return;
        }
        violations.addConflict(
                ProblemCode.CONFIRMATION_REQUIRED,
                "confirm",
                "must be \"" + resource + "\""
                        + id.map(other -> " (got \"" + other + "\")").orElse("")
                        + (effects.isEmpty() ? "" : ", because the request " + String.join("; ", effects)));
    }

    /**
     * Like {@link #check}, for a request without other violations.
     *
     * @throws ProblemException {@code confirmation-required}
     */
    public void require(ClusterId resource, List<String> effects) {
        Violations violations = new Violations();
        check(resource, effects, violations);
        violations.throwIfAny();
    }
}
