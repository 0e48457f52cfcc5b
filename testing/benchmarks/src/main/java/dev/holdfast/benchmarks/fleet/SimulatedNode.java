package dev.holdfast.benchmarks.fleet;

import dev.holdfast.model.postgres.ServerParameters;
import io.netty.buffer.Unpooled;
import io.netty.channel.group.ChannelGroup;
import io.netty.channel.group.DefaultChannelGroup;
import io.netty.handler.codec.http.QueryStringDecoder;
import io.netty.util.concurrent.GlobalEventExecutor;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;
import reactor.netty.DisposableServer;
import reactor.netty.http.server.HttpServer;
import reactor.netty.http.server.HttpServerRequest;
import reactor.netty.tcp.TcpServer;
import tools.jackson.core.type.TypeReference;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * An agent and an idle PostgreSQL server that complete every command immediately. It builds JSON by hand, so that it
 * can also serve the baseline. Thread-safe: the nodes of a cluster share one lock.
 */
final class SimulatedNode {

    private static final JsonMapper JSON = JsonMapper.builder().build();

    /** The WAL never grows, so all nodes are always caught up. */
    private static final String LSN = "0/3000000";

    private final String cluster;
    private final String id;
    private final String host;
    private final List<SimulatedNode> peers;
    private final ChannelGroup channels = new DefaultChannelGroup(GlobalEventExecutor.INSTANCE);
    private final long createdAt = System.nanoTime();

    private int agentPort;
    private int postgresPort;
    private int boots;
    private long sequence;
    private String state = "ABSENT";
    private @Nullable String role;
    private String promotable = "NO";
    private int timeline;
    private @Nullable SimulatedNode upstream;
    private JsonNode token = JSON.valueToTree(Map.of("epoch", 0, "step", 0));
    private JsonNode quorum = JSON.valueToTree(Map.of("required", 0, "standbys", List.of()));
    private CompletableFuture<Long> verified = new CompletableFuture<>();
    private Sinks.Empty<Void> stateChanged = Sinks.empty();
    private @Nullable Duration leaseUntil;
    private @Nullable String lastRestartId;
    private @Nullable String parametersDigest;

    /**
     * Creates a node that is not yet started.
     *
     * @param host a loopback address of its own, so that no other socket takes its ports while it is down
     * @param peers all nodes of the cluster, including this one
     */
    SimulatedNode(String cluster, String id, String host, List<SimulatedNode> peers) {
        this.cluster = cluster;
        this.id = id;
        this.host = host;
        this.peers = peers;
    }

    Map<String, String> declaration(String region, String zone) {
        return Map.of(
                "id",
                id,
                "region",
                region,
                "zone",
                zone,
                "address",
                host + ":" + postgresPort,
                "agent",
                host + ":" + agentPort);
    }

    /** Opens the ports of the agent and of PostgreSQL, which stay the same after a crash. */
    void start() {
        DisposableServer agent = HttpServer.create()
                .host(host)
                .port(agentPort)
                .doOnChannelInit((_, channel, _) -> channels.add(channel))
                .handle((request, response) -> response.header("Content-Type", "application/json")
                        .sendByteArray(respond(request).map(JSON::writeValueAsBytes)))
                .bindNow();
        // Declines the GSSENCRequest of a health check.
        DisposableServer postgres = TcpServer.create()
                .host(host)
                .port(postgresPort)
                .handle((in, out) -> out.send(in.receive().next().map(_ -> Unpooled.wrappedBuffer(new byte[] {'N'}))))
                .bindNow();
        channels.addAll(List.of(agent.channel(), postgres.channel()));
        agentPort = agent.port();
        postgresPort = postgres.port();
    }

    /** Closes all ports and connections. */
    void stop() {
        channels.close().awaitUninterruptibly();
    }

    /**
     * Stops the node as if its agent and server had been killed.
     *
     * @return completes with the {@link System#nanoTime} at which a write is next verified on a primary of the cluster
     */
    CompletableFuture<Long> crash() {
        CompletableFuture<Long> nextVerified = new CompletableFuture<>();
        stop();
        synchronized (peers) {
            state = "CRASHED";
            upstream = null;
            boots++;
            peers.forEach(peer -> peer.verified = nextVerified);
        }
        return nextVerified;
    }

    boolean isPrimary() {
        synchronized (peers) {
            return state.equals("RUNNING") && "PRIMARY".equals(role);
        }
    }

    private Mono<JsonNode> respond(HttpServerRequest request) {
        QueryStringDecoder uri = new QueryStringDecoder(request.uri());
        if (!uri.path().endsWith("/state")) {
            return request.receive().aggregate().asString().map(body -> execute(JSON.readTree(body)));
        }
        synchronized (peers) {
            List<String> hold = uri.parameters().get("holdMillis");
            return hold != null && List.of(state).equals(uri.parameters().get("knownState"))
                    ? stateChanged
                            .asMono()
                            .timeout(Duration.ofMillis(Long.parseLong(hold.getFirst())), Mono.empty())
                            .then(Mono.fromSupplier(this::report))
                    : Mono.just(report());
        }
    }

    private JsonNode execute(JsonNode command) {
        synchronized (peers) {
            JsonNode received = command.required("fencingToken");
            boolean stale = received.path("step").asLong() < token.path("step").asLong();
            if (!stale) {
                token = received;
                String before = state;
                apply(command.required("action"));
                if (!state.equals(before)) {
                    stateChanged.emitEmpty(Sinks.EmitFailureHandler.FAIL_FAST);
                    stateChanged = Sinks.empty();
                }
            }
            return JSON.createObjectNode()
                    .put("outcome", stale ? "SUPERSEDED" : "DONE")
                    .put("detail", "simulated")
                    .set("fencingToken", received)
                    .set("report", report());
        }
    }

    private void apply(JsonNode action) {
        switch (action.path("type").asString()) {
            case "CREATE", "PROMOTE" -> {
                timeline += isPrimary() ? 0 : 1;
                quorum = action.has("synchronous") ? action.path("synchronous") : quorum;
                run("PRIMARY", null);
            }
            case "FOLLOW", "REINITIALIZE" -> {
                String name = action.path("upstream").asString();
                run(
                        "STANDBY",
                        peers.stream()
                                .filter(peer -> peer.id.equals(name))
                                .findAny()
                                .orElseThrow());
            }
            case "DETACH" -> {
                run("STANDBY", null);
                promotable = "DETACHED";
            }
            case "PREPARE" -> promotable = "PREPARED";
            case "FENCE" -> {
                state = "FENCED";
                upstream = null;
            }
            case "RESUME" -> state = "RUNNING";
            case "SYNCHRONIZE", "SYNCHRONISE" -> quorum = action.required("synchronous");
            case "VERIFY" -> verified.complete(System.nanoTime());
            case "LEASE" -> leaseUntil = Duration.parse(action.required("until").asString());
            case "RELEASE" -> leaseUntil = null;
            case "RESTART" -> lastRestartId = action.required("id").asString();
            case "CONFIGURE" ->
                parametersDigest = ServerParameters.digest(
                        JSON.convertValue(action.required("parameters"), new TypeReference<Map<String, String>>() {}));
            case "DROP_SLOTS" -> {
                // The node reports no slots, so there are none to drop.
            }
            default -> throw new IllegalArgumentException(id + " does not simulate the command " + action);
        }
    }

    private void run(String newRole, @Nullable SimulatedNode newUpstream) {
        state = "RUNNING";
        role = newRole;
        promotable = "NO";
        upstream = newUpstream;
    }

    private JsonNode report() {
        synchronized (peers) {
            ObjectNode report = JSON.createObjectNode();
            if (upstream != null && upstream.isPrimary()) {
                timeline = upstream.timeline;
                report.put("upstream", upstream.id);
            }
            if (state.equals("RUNNING")) {
                report.put("forkedAt", timeline > 1 ? LSN : "0/0");
                report.putObject("position").put("timeline", timeline).put("flushed", LSN);
            }
            if (isPrimary()) {
                ObjectNode flushed = report.putObject("sender")
                        .set("effective", quorum)
                        .put("since", LSN)
                        .putObject("flushed");
                peers.stream().filter(peer -> equals(peer.upstream)).forEach(peer -> flushed.put(peer.id, LSN));
            }
            Duration uptime = Duration.ofNanos(System.nanoTime() - createdAt);
            if (leaseUntil != null) {
                Duration remaining = leaseUntil.compareTo(uptime) > 0 ? leaseUntil.minus(uptime) : Duration.ZERO;
                report.putObject("exposure").put("leaseRemaining", remaining.toString());
            }
            if (lastRestartId != null) {
                report.put("lastRestartId", lastRestartId);
            }
            if (parametersDigest != null) {
                report.putObject("parameters").put("digest", parametersDigest);
            }
            return report.put("instance", "boot-" + boots)
                    .put("sequence", ++sequence)
                    .put("uptime", uptime.toString())
                    .put("cluster", cluster)
                    .put("node", id)
                    .put("state", state)
                    .put("role", role)
                    .put("promotable", promotable)
                    .put("stoppedCleanly", false)
                    .set("acceptedToken", token);
        }
    }
}
