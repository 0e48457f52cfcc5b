package dev.holdfast.endtoend;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicReference;
import tools.jackson.databind.JsonNode;

/** Deployments of applications and evacuations of regions, through the control API. */
final class DeploymentControl {

    private static final Duration LIMIT = Duration.ofMinutes(3);

    private static final Duration POLL = Duration.ofMillis(50);

    private final ControlApi control;

    DeploymentControl(ControlApi control) {
        this.control = control;
    }

    /** Begins a deployment, and returns its id. */
    String deploy(String application, String release, String rollout) throws IOException, InterruptedException {
        return control.post("/api/v1/deployments", """
                        {"application": "%s", "release": %s, "rollout": %s}""".formatted(application, release, rollout))
                .path("id")
                .asString();
    }

    JsonNode deployment(String id) throws IOException, InterruptedException {
        return control.get("/api/v1/deployments/" + id);
    }

    void act(String id, String action) throws IOException, InterruptedException {
        control.post("/api/v1/deployments/" + id + "/" + action, "{}");
    }

    /** Waits until the deployment is in that state, and returns it. */
    JsonNode awaitState(String id, String state) {
        return awaitThat("/api/v1/deployments/" + id, "state", state);
    }

    void awaitPhase(String id, String region, String phase) {
        await(id + " is " + phase + " in " + region)
                .atMost(LIMIT)
                .pollInterval(POLL)
                .ignoreExceptionsInstanceOf(IOException.class)
                .until(() -> deployment(id)
                        .path("regions")
                        .path(region)
                        .path("phase")
                        .asString()
                        .equals(phase));
    }

    /** Begins to evacuate the region, and returns the path of that. */
    String evacuate(String region, String plan) throws IOException, InterruptedException {
        return "/api/v1/evacuations/"
                + control.post("/api/v1/regions/" + region + "/evacuations", "{\"plan\": " + plan + "}")
                        .path("id")
                        .asString();
    }

    /** Waits until the newest evacuation of the region is in that phase, and returns it. */
    JsonNode awaitEvacuation(String region, String phase) throws IOException, InterruptedException {
        AtomicReference<String> newest = new AtomicReference<>();
        await("there is an evacuation of " + region)
                .atMost(LIMIT)
                .ignoreExceptionsInstanceOf(IOException.class)
                .until(() -> {
                    control.get("/api/v1/evacuations?region=" + region)
                            .path("items")
                            .forEach(item -> newest.set(item.path("id").asString()));
                    return newest.get() != null;
                });
        return awaitThat("/api/v1/evacuations/" + newest.get(), "phase", phase);
    }

    /** Waits until what stands at {@code path} has that value in the member; a service may be away meanwhile. */
    JsonNode awaitThat(String path, String member, String value) {
        AtomicReference<JsonNode> found = new AtomicReference<>();
        await(path + " is " + value)
                .atMost(LIMIT)
                .pollInterval(POLL)
                .ignoreExceptionsInstanceOf(IOException.class)
                .untilAsserted(() -> {
                    found.set(control.get(path));
                    assertThat(found.get().path(member).asString())
                            .as(found.get().toString())
                            .isEqualTo(value);
                });
        return found.get();
    }
}
