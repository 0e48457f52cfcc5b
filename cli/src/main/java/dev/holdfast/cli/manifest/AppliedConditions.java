package dev.holdfast.cli.manifest;

import dev.holdfast.cli.exit.CommandException;
import dev.holdfast.cli.exit.ExitCode;
import dev.holdfast.cli.output.Json;
import java.util.ArrayList;
import java.util.List;
import tools.jackson.databind.JsonNode;

/** The conditions of a resource whose type ends in {@code _APPLIED}, which tell whether its spec is in effect (ADR 65). */
public final class AppliedConditions {

    private AppliedConditions() {}

    static List<JsonNode> of(JsonNode resource) {
        return resource.at("/status/conditions")
                .valueStream()
                .filter(condition -> Json.text(condition, "type").endsWith("_APPLIED"))
                .toList();
    }

    /** Returns whether a condition reports an error that is being retried, such as a missing extension. */
    public static boolean isFailing(JsonNode resource) {
        return of(resource).stream()
                .anyMatch(condition -> Json.text(condition, "reason").equals("FAILING"));
    }

    /**
     * Returns a line for each reason that a version of the resource is not in effect yet; none if it is.
     *
     * @throws CommandException with {@link ExitCode#FAILED} if waiting cannot help
     */
    public static List<String> findUnmet(JsonNode resource, long version) {
        if (resource.at("/status/observedVersion").asLong(0) < version) {
            return List.of("the status is older than version " + version);
        }
        List<String> unmet = new ArrayList<>();
        for (JsonNode condition : of(resource)) {
            String description = Json.text(condition, "type") + " is " + Json.text(condition, "status") + ": "
                    + Json.text(condition, "message");
            if (Json.text(condition, "reason").equals("REJECTED")) {
                throw new CommandException(ExitCode.FAILED, description);
            }
            if (!Json.text(condition, "status").equals("TRUE")) {
                unmet.add(description);
            }
        }
        return List.copyOf(unmet);
    }
}
