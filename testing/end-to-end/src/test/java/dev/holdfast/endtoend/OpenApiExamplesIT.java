package dev.holdfast.endtoend;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.params.provider.Arguments.argumentSet;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Sends each request body example in Swagger UI as a dry run, after the setup requests that its description lists. */
@ExtendWith(DefaultQuickstart.class)
class OpenApiExamplesIT {

    private static final JsonMapper JSON = JsonMapper.builder().build();
    private static final Pattern SETUP = Pattern.compile("^(PUT|POST) (\\S+) (.+)$", Pattern.MULTILINE);
    private static final Pattern PORT = Pattern.compile("(?<=127\\.0\\.0\\.1:)\\d+");
    private static final int DEFAULT_GATEWAY_PORT = 8080;

    private final RunningQuickstart quickstart;
    private final Deque<String> created = new ArrayDeque<>();
    private final List<String> restores = new ArrayList<>();

    OpenApiExamplesIT(RunningQuickstart quickstart) {
        this.quickstart = quickstart;
    }

    static List<Arguments> examples(RunningQuickstart quickstart) throws IOException, InterruptedException {
        List<Arguments> examples = new ArrayList<>();
        JsonNode paths = quickstart.control().get("/v3/api-docs").path("paths");
        paths.forEachEntry((path, item) -> item.forEachEntry((method, operation) -> {
            // The default quickstart has no store cluster, and no cluster to upgrade to. HighlyAvailableStoreIT and
            // MajorUpgradeIT send those examples.
            if (operation.has("requestBody")
                    && !path.startsWith("/api/v1/store/")
                    && !path.contains("/upgrades")
                    && !operation.at("/requestBody/content").has("application/gzip")) {
                String name = operation.path("operationId").asString();
                examples.add(argumentSet(name, method.toUpperCase(Locale.ROOT), path, operation));
            }
        }));
        return examples;
    }

    @AfterEach
    void deleteCreatedResources() throws IOException, InterruptedException {
        for (String path : restores) {
            assertAccepted("POST", path + "/cancel", "application/json", "");
            await().atMost(Duration.ofMinutes(1))
                    .until(() -> quickstart.control().get(path).hasNonNull("endedAt"));
        }
        for (String path : created) {
            quickstart.control().deleteConfirmed(path);
        }
    }

    @ParameterizedTest
    @MethodSource("examples")
    void acceptsExample(String method, String template, JsonNode operation) throws IOException, InterruptedException {
        String createdId = template.startsWith("/api/v1/alerts/")
                ? raiseAlert()
                : setUp(operation.at("/requestBody/description").asString(""));
        String path = template;
        for (JsonNode parameter : operation.path("parameters")) {
            String placeholder = "{" + parameter.path("name").asString("") + "}";
            path = path.replace(placeholder, parameter.path("example").asString(createdId));
        }
        // The examples assume that db-3 is a standby, but another test may have promoted it.
        if (path.contains("db-3") && primary().equals("db-3")) {
            path = path.replace("db-3", "db-2");
        }
        for (var content : operation.at("/requestBody/content").properties()) {
            // JSON is also valid YAML.
            String body = content.getValue().required("example").toString();
            HttpResponse<String> response = assertAccepted(method, path + "?dryRun=true", content.getKey(), body);

            String status = String.valueOf(response.statusCode());
            assertThat(operation.path("responses").propertyNames()).contains(status);
            assertThat(List.of("ETag", "Location"))
                    .filteredOn(header -> response.headers().firstValue(header).isPresent())
                    .as("headers that the response %s must declare", status)
                    .allMatch(operation.at("/responses/" + status + "/headers")::has);
        }
    }

    /** Returns the ID of an alert whose measurement comes from an agent. The alert resolves soon afterward. */
    private String raiseAlert() throws IOException, InterruptedException {
        String rule = "/api/v1/alert-rules/DISK_SPACE_LOW";
        quickstart.control().put(rule, "{\"threshold\": 1, \"pendingPeriod\": \"0s\"}");
        JsonNode alert = await().atMost(Duration.ofMinutes(1))
                .until(
                        () -> quickstart
                                .control()
                                .get("/api/v1/alerts?rule=DISK_SPACE_LOW")
                                .at("/items/0"),
                        JsonNode::isObject);
        quickstart.control().put(rule, "{}");
        assertThat(alert.path("summary").asString()).matches("The disk of node db-\\d is \\d+% full.");
        return alert.path("id").asString();
    }

    private String primary() throws IOException, InterruptedException {
        return quickstart
                .control()
                .get("/api/v1/clusters/db/primary")
                .path("primary")
                .asString();
    }

    /** Sends the setup requests and returns the ID in the last response. */
    private String setUp(String description) {
        String id = "";
        Matcher request = SETUP.matcher(description);
        while (request.find()) {
            String path = request.group(2).replace("{id}", id);
            String response = assertAccepted(request.group(1), path, "application/json", request.group(3))
                    .body();
            id = JSON.readTree(response).path("id").asString();
            if (path.equals("/api/v1/restores")) {
                id = JSON.readTree(response).at("/operation/id").asString();
                restores.add("/api/v1/operations/" + id);
            }
            if (request.group(1).equals("PUT")) {
                created.push(path);
            }
        }
        return id;
    }

    /** Retries, because some resources reach the required state asynchronously. */
    private HttpResponse<String> assertAccepted(String method, String path, String type, String body) {
        int offset = URI.create(quickstart.gateway()).getPort() - DEFAULT_GATEWAY_PORT;
        String shifted = PORT.matcher(body).replaceAll(port -> String.valueOf(Integer.parseInt(port.group()) + offset));
        HttpRequest request = HttpRequest.newBuilder(
                        URI.create(quickstart.console()).resolve(path))
                .timeout(Duration.ofSeconds(20))
                .header("Authorization", "Bearer " + quickstart.token())
                .header("Content-Type", type)
                .method(method, BodyPublishers.ofString(shifted))
                .build();
        List<HttpResponse<String>> responses = new ArrayList<>();
        await().pollDelay(Duration.ZERO).atMost(Duration.ofSeconds(30)).untilAsserted(() -> {
            HttpResponse<String> response = Http.CLIENT.send(request, BodyHandlers.ofString());
            responses.add(response);
            assertThat(response.statusCode())
                    .as("%s %s: %s", method, path, response.body())
                    .isBetween(200, 299);
        });
        return responses.getLast();
    }
}
