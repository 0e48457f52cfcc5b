package dev.holdfast.quickstart.sample;

import dev.holdfast.quickstart.control.ControlApiClient;
import dev.holdfast.quickstart.node.SampleNodes;
import dev.holdfast.quickstart.port.Ports;
import java.io.IOException;
import java.net.ConnectException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.net.http.HttpTimeoutException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Declares the region {@code local} and the cluster {@code sample} if they do not exist. Later changes by the user are
 * preserved, except that addresses are updated to the current ports.
 */
public final class SampleCluster {

    private static final String REGION_PATH = "/api/v1/regions/local";

    private static final String CLUSTER_PATH = "/api/v1/clusters/sample";

    private static final Duration POLL_INTERVAL = Duration.ofMillis(100);

    private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(5);

    private static final JsonMapper JSON = JsonMapper.builder().build();

    private final ControlApiClient api;
    private final HttpClient client;
    private final Ports ports;
    private final String hookUrl;
    private final String hookAuthorization;
    private final LongSupplier nanoClock;

    /** {@code client} sends requests to the sample nodes through the gateway. */
    public SampleCluster(
            ControlApiClient api, HttpClient client, Ports ports, String hookToken, LongSupplier nanoClock) {
        this.client = client;
        this.ports = ports;
        this.hookUrl = RestartHookServer.url(ports.restartHook());
        this.hookAuthorization = RestartHookServer.authorizationHeader(hookToken);
        this.nanoClock = nanoClock;
        this.api = api;
    }

    /**
     * Declares missing resources, and otherwise only updates zones and addresses.
     *
     * @throws IOException if the API is unavailable, or rejects the region or the cluster
     * @throws InterruptedException if interrupted during a request; either may have been declared
     */
    public void declare(int nodeCount) throws IOException, InterruptedException {
        api.putOrUpdate(
                REGION_PATH,
                JSON.valueToTree(Map.of("displayName", "This machine", "zones", SampleNodes.ZONES)),
                SampleCluster::addMissingZones);
        api.putOrUpdate(CLUSTER_PATH, clusterDeclaration(nodeCount), this::updateAddresses);
    }

    /**
     * Returns the sample nodes that should receive traffic, which excludes those that a user has disabled.
     *
     * @throws IOException if the API is unavailable, or the cluster has been deleted
     * @throws InterruptedException if interrupted while waiting for the API
     */
    public Set<String> expectedNodes() throws IOException, InterruptedException {
        Set<String> expected = new TreeSet<>();
        JsonNode cluster = api.get(CLUSTER_PATH)
                .orElseThrow(() -> new IOException("the cluster \"sample\" was deleted during startup"));
        for (JsonNode node : cluster.requiredAt("/status/nodes")) {
            boolean enabled = node.requiredAt("/status/adminState").asString().equals("ENABLED")
                    && node.requiredAt("/spec/weight").asInt() > 0;
            if (enabled && SampleNodes.names().contains(node.path("id").asString())) {
                expected.add(node.path("id").asString());
            }
        }
        return expected;
    }

    /**
     * Sends requests through the gateway until each node has served one.
     *
     * @throws IOException on timeout, with the missing nodes and their states
     * @throws InterruptedException if interrupted during a request or between two requests
     */
    public void awaitTraffic(Set<String> expected, Duration timeout) throws IOException, InterruptedException {
        HttpRequest request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + ports.gateway() + "/"))
                .timeout(REQUEST_TIMEOUT)
                .build();
        long deadline = nanoClock.getAsLong() + timeout.toNanos();
        // Requests that fail now would count against the cluster's availability.
        while (!expected.isEmpty() && !hasNodeInRotation() && nanoClock.getAsLong() - deadline < 0) {
            new CountDownLatch(1).await(POLL_INTERVAL.toMillis(), TimeUnit.MILLISECONDS);
        }
        Set<String> missing = new TreeSet<>(expected);
        while (!missing.isEmpty()) {
            String lastResult;
            try {
                HttpResponse<String> response = client.send(request, BodyHandlers.ofString());
                Optional<String> servedBy = response.headers().firstValue("x-served-by");
                if (servedBy.isPresent() && missing.remove(servedBy.get())) {
                    continue;
                }
                lastResult = response.statusCode() + " from " + servedBy.orElse("no node") + ": " + response.body();
            } catch (ConnectException | HttpTimeoutException e) {
                lastResult = e.toString();
            } catch (IOException e) {
                lastResult = e + " (the quickstart does not support holdfast.gateway.tls)";
            }
            if (nanoClock.getAsLong() - deadline > 0) {
                throw new IOException("no traffic reaches " + String.join(", ", missing)
                        + " through the gateway. Last response: " + lastResult.strip() + ". " + describe(missing));
            }
            new CountDownLatch(1).await(POLL_INTERVAL.toMillis(), TimeUnit.MILLISECONDS);
        }
    }

    private boolean hasNodeInRotation() throws IOException, InterruptedException {
        return api.get("/api/v1/status").stream()
                .flatMap(status -> status.path("clusters").valueStream())
                .anyMatch(cluster -> cluster.path("id").asString().equals("sample")
                        && cluster.path("takingTraffic").asInt(0) > 0);
    }

    private String describe(Set<String> missing) throws IOException, InterruptedException {
        List<String> states = new ArrayList<>();
        for (String name : missing) {
            states.add(name + ": "
                    + api.get("/api/v1/nodes/" + name)
                            .map(node -> "phase " + node.at("/status/phase").asString() + ", health "
                                    + node.at("/status/health").asString())
                            .orElse("not declared"));
        }
        return String.join("; ", states);
    }

    private JsonNode clusterDeclaration(int nodeCount) {
        ObjectNode cluster = JSON.createObjectNode();
        cluster.putArray("routes").addObject().put("host", "*").put("pathPrefix", "/");
        SampleNodes.putHealthCheck(cluster);
        putRestartHook(cluster.putObject("restart"));
        ArrayNode nodes = cluster.putArray("nodes");
        for (int number = 1; number <= nodeCount; number++) {
            nodes.addObject()
                    .put("id", SampleNodes.name(number))
                    .put("region", "local")
                    .put("zone", SampleNodes.zone(number))
                    .put("address", nodeAddress(number));
        }
        return cluster;
    }

    /** The region of version 0.1.0 has two zones. Its nodes stay there, but a new database needs all three. */
    private static void addMissingZones(ObjectNode region) {
        ArrayNode zones = region.withArrayProperty("zones");
        List<String> declared = zones.valueStream().map(JsonNode::asString).toList();
        SampleNodes.ZONES.stream().filter(zone -> !declared.contains(zone)).forEach(zones::add);
    }

    private void updateAddresses(ObjectNode declaration) {
        for (JsonNode node : declaration.path("nodes")) {
            int number = SampleNodes.names().indexOf(node.path("id").asString()) + 1;
            if (number > 0) {
                ((ObjectNode) node).put("address", nodeAddress(number));
            }
        }
        JsonNode hook = declaration.path("restart");
        if (hook.isObject()
                && isOwnHook(hook.path("url").asString())
                && !hook.path("url").asString().equals(hookUrl)) {
            putRestartHook((ObjectNode) hook);
        }
    }

    private void putRestartHook(ObjectNode hook) {
        hook.put("url", hookUrl).put("authorization", hookAuthorization);
    }

    /** Returns whether the URL refers to this hook, possibly on another port. */
    private boolean isOwnHook(String url) {
        return withoutPort(url).equals(withoutPort(hookUrl));
    }

    private static String withoutPort(String url) {
        return url.replaceFirst(":\\d+/", "/").replaceFirst("\\?.*", "");
    }

    private String nodeAddress(int number) {
        return "127.0.0.1:" + ports.node(number);
    }
}
