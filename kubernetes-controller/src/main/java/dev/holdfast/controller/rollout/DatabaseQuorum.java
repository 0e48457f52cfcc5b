package dev.holdfast.controller.rollout;

import dev.holdfast.cli.api.ApiPath;
import dev.holdfast.cli.output.Json;
import dev.holdfast.controller.api.HoldfastApi;
import dev.holdfast.controller.api.Progress;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The nodes of a PostgreSQL cluster. Each pod is replaced within an external rolling restart, which waits for the quorum,
 * switches over, and excludes other restarts, also those of another site.
 *
 * @param revision the template to which the pods are updated
 */
record DatabaseQuorum(HoldfastApi api, String cluster, String revision, InstantSource clock) implements Quorum {

    private static final String REASON_PREFIX = "replace the pod ";

    private static final int RECENT_OPERATIONS = 20;

    /** A switchover that is aborted, for example by a hook, must not interrupt clients again and again. */
    private static final int MAX_SWITCHOVERS = 3;

    private static final Duration SWITCHOVER_INTERVAL = Duration.ofMinutes(1);

    @Override
    public Roles roles() {
        return api.findPrimary(cluster)
                .map(view -> Roles.of(
                        view,
                        api.region()
                                .get(ApiPath.of("clusters", cluster))
                                .at("/spec/nodes")
                                .size()))
                .orElse(Roles.NONE);
    }

    @Override
    public Progress request(PodState pod) {
        List<JsonNode> operations = operations();
        Optional<JsonNode> running = operations.stream()
                .filter(operation -> !operation.hasNonNull("endedAt"))
                .findFirst();
        if (running.isPresent()) {
            return isFor(running.get(), pod) && awaitsRestart(running.get()) ? Progress.DONE : describe(running.get());
        }
        List<JsonNode> failed = operations.stream()
                .filter(operation -> Json.text(operation, "parameters/reason").equals(reasonFor(pod))
                        && hasFailedToSwitchOver(operation))
                .toList();
        if (!failed.isEmpty()) {
            String outcome = Json.text(failed.getFirst(), "outcome");
            if (failed.size() >= MAX_SWITCHOVERS) {
                return Progress.failed(outcome + " Switch over by hand, or delete the pod " + pod.name());
            }
            if (clock.instant()
                    .isBefore(Instant.parse(Json.text(failed.getFirst(), "endedAt"))
                            .plus(SWITCHOVER_INTERVAL))) {
                return Progress.waiting(outcome);
            }
        }
        ObjectNode request = Json.object()
                .put("external", true)
                .put("reason", reasonFor(pod))
                .put("restartTimeout", "5m")
                .put("primary", roles().single() ? "IN_PLACE" : "SWITCHOVER");
        request.withArrayProperty("nodes").add(pod.node());
        return describe(api.failover().post(ApiPath.of("clusters", cluster, "rolling-restart"), request, false));
    }

    @Override
    public Progress complete(List<PodState> pods) {
        for (JsonNode operation : operations()) {
            Optional<PodState> pod =
                    pods.stream().filter(each -> isFor(operation, each)).findFirst();
            if (operation.hasNonNull("endedAt") || pod.isEmpty()) {
                continue;
            }
            // If the template has changed again, another pod may be next.
            boolean isObsolete = !Json.text(operation, "parameters/reason").equals(reasonFor(pod.get()));
            if (awaitsRestart(operation) && pod.get().isReady() && (!pod.get().outdated() || isObsolete)) {
                api.failover()
                        .post(ApiPath.of("operations", Json.text(operation, "id"), "confirm"), Json.object(), false);
            }
            return describe(operation);
        }
        return Progress.DONE;
    }

    /** Returns the recent operations of the controllers of all sites, most recently changed first. */
    private List<JsonNode> operations() {
        return api.failover().list(ApiPath.of("operations").with("cluster", cluster), RECENT_OPERATIONS).stream()
                .filter(operation -> operation.at("/parameters/external").asBoolean(false)
                        && Json.text(operation, "parameters/reason").startsWith(REASON_PREFIX))
                .toList();
    }

    private String reasonFor(PodState pod) {
        return REASON_PREFIX + pod.name() + " with revision " + revision;
    }

    private static boolean isFor(JsonNode operation, PodState pod) {
        return operation.at("/parameters/nodes/0").asString("").equals(pod.node());
    }

    private static boolean awaitsRestart(JsonNode operation) {
        return Json.text(operation, "state").equals("WAITING_FOR_OPERATOR");
    }

    private static boolean hasFailedToSwitchOver(JsonNode operation) {
        return operation
                .path("steps")
                .valueStream()
                .anyMatch(step -> Json.text(step, "kind").equals("switch-over")
                        && Json.text(step, "state").equals("FAILED"));
    }

    private static Progress describe(JsonNode operation) {
        return Progress.waiting("operation %s is restarting %s"
                .formatted(
                        Json.text(operation, "id"),
                        operation.at("/parameters/nodes/0").asString("")));
    }
}
