package dev.holdfast.endtoend;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicReference;
import tools.jackson.databind.JsonNode;

/** Runs application deployments and region evacuations through the control API. */
final class DeploymentControl {

    private static final Duration TIMEOUT = Duration.ofMinutes(3);

    private static final Duration POLL_INTERVAL = Duration.ofMillis(50);

    private final ControlApi control;

    DeploymentControl(ControlApi control) {
        this.control = control;
    }

    /** Starts a deployment and returns its ID. */
    String deploy(String application, String release, String rollout) throws IOException, InterruptedException {
        return control.post("/api/v1/deployments", """
                        {"application": "%s", "release": %s, "rollout": %s}""".formatted(application, release, rollout))
                .path("id")
                .asString();
    }

    JsonNode deployment(String id) throws IOException, InterruptedException {
        return control.get("/api/v1/deployments/" + id);
    }

    void sendAction(String id, String action) throws IOException, InterruptedException {
        control.post("/api/v1/deployments/" + id + "/" + action, "{}");
    }

    /** Waits until the deployment is in that state, and returns it. */
    JsonNode awaitState(String id, String state) {
        return awaitField("/api/v1/deployments/" + id, "state", state);
    }

    void awaitPhase(String id, String region, String phase) {
        await(id + " is " + phase + " in " + region)
                .atMost(TIMEOUT)
                .pollInterval(POLL_INTERVAL)
                .ignoreExceptionsInstanceOf(IOException.class)
                .until(() -> deployment(id)
                        .path("regions")
                        .path(region)
                        .path("phase")
                        .asString()
                        .equals(phase));
    }

    /** Starts evacuating the region and returns the evacuation's API path. */
    String evacuate(String region, String plan) throws IOException, InterruptedException {
        return "/api/v1/evacuations/"
                + control.post("/api/v1/regions/" + region + "/evacuations", "{\"plan\": " + plan + "}")
                        .path("id")
                        .asString();
    }

    /** Waits until the region's latest evacuation is in that phase, and returns it. */
    JsonNode awaitEvacuation(String region, String phase) throws IOException, InterruptedException {
        AtomicReference<String> latest = new AtomicReference<>();
        await("an evacuation of " + region + " exists")
                .atMost(TIMEOUT)
                .ignoreExceptionsInstanceOf(IOException.class)
                .until(() -> {
                    control.get("/api/v1/evacuations?region=" + region)
                            .path("items")
                            .forEach(item -> latest.set(item.path("id").asString()));
                    return latest.get() != null;
                });
        return awaitField("/api/v1/evacuations/" + latest.get(), "phase", phase);
    }

    /** Waits until a field of the resource at {@code path} has the value. Tolerates unavailable services. */
    JsonNode awaitField(String path, String field, String value) {
        AtomicReference<JsonNode> found = new AtomicReference<>();
        await(path + " is " + value)
                .atMost(TIMEOUT)
                .pollInterval(POLL_INTERVAL)
                .ignoreExceptionsInstanceOf(IOException.class)
                .untilAsserted(() -> {
                    found.set(control.get(path));
                    assertThat(found.get().path(field).asString())
                            .as(found.get().toString())
                            .isEqualTo(value);
                });
        return found.get();
    }
}
