package dev.holdfast.quickstart.region;

import dev.holdfast.quickstart.control.ControlApiClient;
import dev.holdfast.quickstart.node.SampleNodes;
import dev.holdfast.quickstart.port.Ports;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Declares two regions, each with a gateway and a host, and deploys the sample application to both. Later changes by
 * the user are preserved, except that addresses are updated to the current ports.
 */
public final class SampleRegions {

    private static final String APPLICATION = "/api/v1/applications/sample";

    private static final String DEPLOYMENTS = "/api/v1/deployments";

    private static final int INSTANCES = 2;

    private static final int CAPACITY = 10;

    private static final String ZONE = "a";

    private static final Duration POLL_INTERVAL = Duration.ofMillis(200);

    private static final JsonMapper JSON = JsonMapper.builder().build();

    private final ControlApiClient api;
    private final Layout layout;
    private final Ports ports;
    private final URI artifactUrl;
    private final String artifactSha256;
    private final LongSupplier nanoClock;

    public SampleRegions(
            ControlApiClient api,
            Layout layout,
            Ports ports,
            URI artifactUrl,
            String artifactSha256,
            LongSupplier nanoClock) {
        this.api = api;
        this.layout = layout;
        this.ports = ports;
        this.artifactUrl = artifactUrl;
        this.artifactSha256 = artifactSha256;
        this.nanoClock = nanoClock;
    }

    /**
     * Declares missing resources, and deploys the sample application unless the current build is deployed.
     *
     * @throws IOException if the API is unavailable or rejects a request. Earlier declarations remain, and the call can
     *     be repeated
     * @throws InterruptedException if interrupted during a request; some resources may have been declared
     */
    public void declare() throws IOException, InterruptedException {
        for (String region : layout.regionNames()) {
            api.putIfAbsent("/api/v1/regions/" + region, JSON.valueToTree(Map.of("zones", List.of(ZONE))));
        }
        api.put("/api/v1/clusters/gateways" + ControlApiClient.MOVE_NODES, gatewaysDeclaration(), Optional.empty());
        for (String region : layout.regionNames()) {
            api.put("/api/v1/hosts/" + Layout.hostName(region), hostDeclaration(region), Optional.empty());
        }
        api.putIfAbsent("/api/v1/clusters/sample", clusterDeclaration());
        api.putIfAbsent(APPLICATION, applicationDeclaration());
        if (!isDeployed()) {
            api.post(DEPLOYMENTS, deploymentRequest());
        }
    }

    /**
     * Waits until both regions serve traffic.
     *
     * @throws IOException on timeout, with the latest deployment, or if the API is unavailable
     * @throws InterruptedException if interrupted during a request or between two polls
     */
    public void awaitTraffic(Duration timeout) throws IOException, InterruptedException {
        long deadline = nanoClock.getAsLong() + timeout.toNanos();
        while (!servingRegions().containsAll(layout.regionNames())) {
            if (nanoClock.getAsLong() - deadline > 0) {
                throw new IOException("timed out waiting for the sample application, which serves traffic only in "
                        + servingRegions() + ": "
                        + api.get(DEPLOYMENTS + "?application=sample&limit=1")
                                .map(JsonNode::toString)
                                .orElse("the application was deleted"));
            }
            new CountDownLatch(1).await(POLL_INTERVAL.toMillis(), TimeUnit.MILLISECONDS);
        }
    }

    /** Returns the regions in which both an instance and a gateway take traffic. */
    private Set<String> servingRegions() throws IOException, InterruptedException {
        Set<String> serving = regionsTakingTraffic("sample");
        serving.retainAll(regionsTakingTraffic("gateways"));
        return serving;
    }

    private Set<String> regionsTakingTraffic(String cluster) throws IOException, InterruptedException {
        return api.get("/api/v1/clusters/" + cluster).stream()
                .flatMap(found -> found.requiredAt("/status/nodes").valueStream())
                .filter(node -> node.requiredAt("/status/takesTraffic").asBoolean())
                .map(node -> node.requiredAt("/spec/region").asString())
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private JsonNode gatewaysDeclaration() {
        ObjectNode cluster = JSON.createObjectNode();
        SampleNodes.putHealthCheck(cluster);
        ArrayNode nodes = cluster.putArray("nodes");
        for (String region : layout.regionNames()) {
            nodes.addObject()
                    .put("id", Layout.gatewayName(region))
                    .put("region", region)
                    .put("zone", ZONE)
                    .put("address", "127.0.0.1:" + ports.regionalGateway(regionNumber(region)));
        }
        return cluster;
    }

    private int regionNumber(String region) {
        return layout.regionNames().indexOf(region) + 1;
    }

    private JsonNode hostDeclaration(String region) {
        return JSON.createObjectNode()
                .put("region", region)
                .put("zone", ZONE)
                .put("agent", "127.0.0.1:" + ports.host(regionNumber(region)))
                .put("firstPort", ports.firstInstance(regionNumber(region)))
                .put("capacity", CAPACITY);
    }

    /** Each regional gateway prefers its local region. */
    private static JsonNode clusterDeclaration() {
        ObjectNode cluster = JSON.createObjectNode();
        cluster.putArray("routes").addObject().put("host", "*").put("pathPrefix", "/");
        SampleNodes.putHealthCheck(cluster);
        cluster.putObject("balancing").putObject("regions").put("policy", "LOCAL");
        cluster.putObject("limits").put("nodeRate", 1000);
        return cluster;
    }

    private JsonNode applicationDeclaration() {
        ObjectNode application = JSON.createObjectNode();
        ObjectNode regions = application.putObject("regions");
        layout.regionNames().forEach(region -> regions.putObject(region).put("nodes", INSTANCES));
        application.putObject("rollout").put("bakeTime", "30s");
        return application;
    }

    private boolean isDeployed() throws IOException, InterruptedException {
        return api.get(DEPLOYMENTS + "?application=sample&limit=1").stream()
                .flatMap(found -> found.path("items").valueStream())
                .map(newest -> newest.at("/release/artifact/sha256").asString())
                .anyMatch(artifactSha256::equals);
    }

    private JsonNode deploymentRequest() {
        ObjectNode deployment = JSON.createObjectNode().put("application", "sample");
        ObjectNode release = deployment.putObject("release").put("version", artifactSha256.substring(0, 12));
        release.putObject("artifact").put("url", artifactUrl.toString()).put("sha256", artifactSha256);
        ArrayNode command = release.putArray("command");
        SampleNodes.command("{artifact}", "{node}", "{region}", "{port}").forEach(command::add);
        // The quickstart sends no requests of its own.
        ObjectNode rollout = deployment.putObject("rollout").put("bakeTime", "0s");
        rollout.putObject("strategy")
                .put("minReadyTime", "0s")
                .putObject("analysis")
                .put("requireTraffic", false);
        return deployment;
    }
}
