package dev.holdfast.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.quickstart.port.Ports;
import dev.holdfast.testing.TestIssuer;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.commons.codec.digest.DigestUtils;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** Tries every operation of the OpenAPI document with each kind of credential, and with hostile input. */
@Tag("system")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ApiAccessIT {

    private static final int INVALID_REQUESTS = Integer.getInteger("holdfast.fuzz.requests", 10_000);
    private static final int THREADS = 3;

    // These lists are written from the documentation, and not derived from the code that they check.
    private static final Set<String> OPERATE_BESIDES_POST = Set.of(
            "setNodeAdminState",
            "sendNodeHeartbeat",
            "setSeveralRoutingControls",
            "setRegionRoutingControl",
            "setClusterRoutingControl",
            "setMasterSwitch",
            "deleteSilence");
    private static final Set<String> ADMIN_ONLY = Set.of(
            "approveRestore",
            "createToken",
            "exportControlPlane",
            "getServerLog",
            "startRestore",
            "startUpgrade",
            "cutOverUpgrade",
            "rollBackUpgrade",
            "finishUpgrade");
    private static final Map<String, Set<String>> PROCESS_SCOPES = Map.of(
            "metrics", Set.of(),
            "agent", Set.of("getPrimaryState", "startSwitchover", "reportNodeZone"),
            "gateway", Set.of("reportFailingRequests"),
            "gateway-stats",
                    Set.of("getNodeRoutingState", "getTrafficByNode", "getTrafficByRegion", "getRequestOutcomes"),
            "service",
                    Set.of(
                            "getNode",
                            "setNodeAdminState",
                            "probeNode",
                            "getReplicationLag",
                            "startSwitchover",
                            "getRegionHealth",
                            "setRegionRoutingControl",
                            "setClusterRoutingControl",
                            "evacuateRegion",
                            "getEvacuation",
                            "abortEvacuation",
                            "failBackToRegion",
                            "getApplicationScale",
                            "scaleApplication"));

    @AutoClose
    private TestIssuer issuer;

    @AutoClose
    private RunningQuickstart quickstart;

    private Ports ports;
    private List<ApiOperation> operations;

    @BeforeAll
    void start(@TempDir Path directory) throws Exception {
        issuer = new TestIssuer();
        ports = RunningQuickstart.freePorts();
        quickstart = RunningQuickstart.startDefault(
                directory,
                ports,
                Map.of(
                        "HOLDFAST_ACCESS_OIDC_ISSUER", issuer.url(),
                        "HOLDFAST_ACCESS_OIDC_READROLES", "read",
                        "HOLDFAST_ACCESS_OIDC_OPERATEROLES", "operate",
                        "HOLDFAST_ACCESS_OIDC_ADMINROLES", "admin"),
                "--no-caches");
        operations = ApiOperation.allOf(quickstart.control().get("/v3/api-docs"));
        assertThat(operations).hasSizeGreaterThan(100);
    }

    @Test
    void everyOperationAllowsExactlyItsScopes() throws Exception {
        List<String> wrong = new ArrayList<>();
        Map<String, Optional<String>> invalid = Map.of(
                "no token", Optional.empty(),
                "unknown token", Optional.of("unknown"),
                "expired token", Optional.of(issuer.token(Map.of("groups", "admin", "exp", 1_000_000))),
                "wrong audience", Optional.of(issuer.token(Map.of("groups", "admin", "aud", "another"))),
                "token for a cluster's agents", Optional.of(derived("node-control/db", "failover-service")),
                "token for a host's agent", Optional.of(derived("host-control/local", "region-service")));
        for (ApiOperation operation : operations) {
            for (Map.Entry<String, Optional<String>> caller : invalid.entrySet()) {
                check(operation, caller.getKey(), caller.getValue(), status -> status == 401, wrong);
            }
            check(
                    operation,
                    "user without a role",
                    Optional.of(issuer.token(Map.of())),
                    status -> status == 403,
                    wrong);
            for (String scope : List.of("read", "operate", "admin")) {
                IntPredicate expected = expectation(allowsPerson(scope, operation));
                check(operation, scope, Optional.of(quickstart.secret(scope)), expected, wrong);
                check(
                        operation,
                        "user with " + scope,
                        Optional.of(issuer.token(Map.of("groups", List.of(scope)))),
                        expected,
                        wrong);
            }
            for (Map.Entry<String, Set<String>> scope : PROCESS_SCOPES.entrySet()) {
                IntPredicate expected = expectation(scope.getValue().contains(operation.id()));
                check(operation, scope.getKey(), Optional.of(processToken(scope.getKey())), expected, wrong);
            }
        }
        assertThat(wrong).isEmpty();
    }

    @Test
    void hostileRequestsCauseNoServerErrorAndChangeNothing() throws Exception {
        long seed = Long.getLong("holdfast.fuzz.seed", 1);
        String token = issuer.token(Map.of("groups", "admin", "preferred_username", "fuzzer"));
        // A stream never ends.
        HostileRequests generator = new HostileRequests(
                operations.stream()
                        .filter(operation -> !operation.template().endsWith("/stream"))
                        .toList(),
                seed);
        Queue<HostileRequests.Request> requests = Stream.concat(
                        Stream.generate(() -> generator.next(true))
                                .flatMap(Optional::stream)
                                .limit(INVALID_REQUESTS),
                        Stream.generate(() -> generator.next(false))
                                .flatMap(Optional::stream)
                                .limit(INVALID_REQUESTS / 4))
                .collect(Collectors.toCollection(ConcurrentLinkedQueue::new));
        long revision = quickstart.control().latestRevision();
        Map<String, String> wrong = new ConcurrentSkipListMap<>();
        Map<Integer, Integer> statuses = new ConcurrentSkipListMap<>();
        Callable<Boolean> sender = () -> {
            for (HostileRequests.Request request = requests.poll(); request != null; request = requests.poll()) {
                HttpResponse<String> response = Http.CLIENT.send(
                        newRequest(ports.gatewayControl(), request.target(), Optional.of(token))
                                .header("Content-Type", request.contentType())
                                .method(
                                        request.operation().method(),
                                        request.body()
                                                .map(BodyPublishers::ofString)
                                                .orElseGet(BodyPublishers::noBody))
                                .build(),
                        BodyHandlers.ofString());
                int status = response.statusCode();
                statuses.merge(status, 1, Integer::sum);
                if (status >= 500 || (request.invalid() && status < 400)) {
                    String description = "%.200s %.600s: %.200s"
                            .formatted(request.target(), request.body().orElse(""), response.body());
                    wrong.putIfAbsent(request.operation().id() + " " + status, description);
                }
            }
            return true;
        };
        try (ExecutorService threads = Executors.newFixedThreadPool(THREADS)) {
            for (Future<Boolean> result : threads.invokeAll(Collections.nCopies(THREADS, sender))) {
                result.get();
            }
        }

        System.out.println("seed " + seed + ", responses by status: " + statuses);
        wrong.forEach((key, description) -> System.out.println(key + " " + description));
        assertThat(wrong).isEmpty();
        assertThat(statuses).containsKeys(200, 400, 404, 422);
        assertThat(quickstart.control().eventsAfter(revision, ".*"))
                .noneMatch(event -> event.path("actor").asString().contains("fuzzer"));
    }

    private static boolean allowsPerson(String scope, ApiOperation operation) {
        boolean read = operation.method().equals("GET");
        boolean operate = read || operation.method().equals("POST") || OPERATE_BESIDES_POST.contains(operation.id());
        return scope.equals("admin")
                || (!ADMIN_ONLY.contains(operation.id()) && (scope.equals("read") ? read : operate));
    }

    private static IntPredicate expectation(boolean allowed) {
        return status -> allowed ? status != 401 && status != 403 && status < 500 : status == 403;
    }

    private String processToken(String scope) {
        return switch (scope) {
            case "service" -> quickstart.secret("failover-service");
            case "gateway" -> quickstart.secret("gateway-service");
            case "metrics" -> quickstart.secret(scope);
            case "agent" ->
                "missing." + derived("agent/missing", "failover-service") + "."
                        + derived("agent/missing", "region-service");
            default -> derived(scope, "failover-service");
        };
    }

    private String derived(String purpose, String service) {
        return DigestUtils.sha256Hex(purpose + ":" + quickstart.secret(service));
    }

    /** Asks both the gateway and the service behind it, because each must decide by itself. */
    private void check(
            ApiOperation operation, String caller, Optional<String> token, IntPredicate expected, List<String> wrong)
            throws IOException, InterruptedException {
        int servicePort = switch (operation.service()) {
            case "region-service" -> ports.region();
            case "health-service" -> ports.health(1);
            case "failover-service" -> ports.failover();
            default -> ports.gatewayControl();
        };
        String target = operation.template().replaceAll("\\{\\w+}", "missing")
                + (operation.method().equals("GET") ? "" : "?dryRun=true");
        for (int port : new TreeSet<>(List.of(ports.gatewayControl(), servicePort))) {
            HttpResponse<InputStream> response = Http.CLIENT.send(
                    newRequest(port, target, token)
                            .method(operation.method(), BodyPublishers.noBody())
                            .build(),
                    BodyHandlers.ofInputStream());
            response.body().close();
            // Only the services that have a service token can derive the token of an agent.
            boolean unknown = caller.equals("agent") && port != ports.region() && port != ports.failover();
            if (unknown ? response.statusCode() != 401 : !expected.test(response.statusCode())) {
                wrong.add("%s as %s on port %d: %d".formatted(operation.id(), caller, port, response.statusCode()));
            }
        }
    }

    private static HttpRequest.Builder newRequest(int port, String target, Optional<String> token) {
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + target))
                .timeout(Duration.ofMinutes(1));
        token.ifPresent(value -> request.header("Authorization", "Bearer " + value));
        return request;
    }
}
