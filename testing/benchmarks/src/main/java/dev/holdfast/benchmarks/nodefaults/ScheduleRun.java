package dev.holdfast.benchmarks.nodefaults;

import static org.awaitility.Awaitility.await;

import dev.holdfast.benchmarks.nodefaults.ClientLog.Period;
import dev.holdfast.benchmarks.proxy.ProxyProcess;
import dev.holdfast.endtoend.ControlApi;
import dev.holdfast.endtoend.RunningQuickstart;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.stream.IntStream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** One schedule on its own nodes, which are behind a Holdfast cluster with the defaults and behind an HAProxy. */
final class ScheduleRun implements AutoCloseable {

    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    /** Below the ephemeral ports, so that no client takes the port of a killed node. */
    private static final int NODE_PORT = 18_080;

    /**
     * What happened during a schedule.
     *
     * @param repeatedPosts the POSTs through Holdfast that nodes read more than once
     * @param reportedFailures the bad requests in Holdfast's availability
     */
    record Result(
            Schedule schedule,
            ClientLog holdfast,
            ClientLog haproxy,
            long repeatedPosts,
            long reportedFailures,
            List<Period> incidents) {

        long wrongIncidents() {
            return holdfast.countWrongIncidents(incidents);
        }
    }

    private final Schedule schedule;
    private final RunningQuickstart quickstart;
    private final ControlApi control;
    private final String cluster;
    private final List<FaultyNode> nodes = new ArrayList<>();
    private final Map<String, Integer> posts = new ConcurrentHashMap<>();

    ScheduleRun(Schedule schedule, RunningQuickstart quickstart) {
        this.schedule = schedule;
        this.quickstart = quickstart;
        this.control = quickstart.control();
        this.cluster = "schedule-" + schedule.number();
    }

    /** @param onLoadEnded called when the run only waits for Holdfast's report */
    Result run(Path data, Runnable onLoadEnded) throws IOException, InterruptedException, ExecutionException {
        for (int i = 1; i <= schedule.nodes(); i++) {
            InetAddress host = InetAddress.ofLiteral(
                    "127.%d.%d.%d".formatted(1 + schedule.number() / 256, schedule.number() % 256, i));
            nodes.add(new FaultyNode(host, NODE_PORT, target -> posts.merge(target, 1, Integer::sum)));
        }
        declareCluster();
        List<String> addresses = nodes.stream().map(FaultyNode::address).toList();
        ClientLog holdfast;
        ClientLog haproxy;
        try (ProxyProcess peer =
                ProxyProcess.haproxyForFaults(Files.createDirectories(data.resolve(cluster)), addresses)) {
            long start = System.nanoTime();
            FutureTask<ClientLog> own = startLoad(quickstart.gateway() + "/" + cluster, start);
            FutureTask<ClientLog> other = startLoad(peer.url() + "/haproxy", start);
            for (Schedule.Change change : schedule.changes()) {
                Thread.sleep(change.at().minusNanos(System.nanoTime() - start));
                nodes.get(change.node()).setState(change.state());
            }
            holdfast = own.get();
            haproxy = other.get();
        }
        onLoadEnded.run();
        long repeated = posts.entrySet().stream()
                .filter(post -> post.getKey().startsWith("/" + cluster) && post.getValue() > 1)
                .count();
        Result result = new Result(schedule, holdfast, haproxy, repeated, awaitReportedFailures(), readIncidents());
        control.deleteConfirmed("/api/v1/clusters/" + cluster);
        return result;
    }

    private void declareCluster() throws IOException, InterruptedException {
        List<Map<String, String>> members = IntStream.range(0, nodes.size())
                .mapToObj(i -> Map.of(
                        "id",
                        cluster + "-" + i,
                        "region",
                        "local",
                        "zone",
                        i % 2 == 0 ? "a" : "b",
                        "address",
                        nodes.get(i).address()))
                .toList();
        Map<String, Object> spec = Map.of(
                "routes", List.of(Map.of("pathPrefix", "/" + cluster)),
                "check", Map.of("path", FaultyNode.CHECK_PATH),
                "nodes", members);
        control.put("/api/v1/clusters/" + cluster, JsonMapper.shared().writeValueAsString(spec));
        for (int i = 0; i < nodes.size(); i++) {
            String node = cluster + "-" + i;
            await(node + " receives traffic")
                    .atMost(TIMEOUT)
                    .ignoreExceptions()
                    .until(() -> control.isInRotation(node));
        }
    }

    private FutureTask<ClientLog> startLoad(String url, long start) {
        FutureTask<ClientLog> load = new FutureTask<>(() -> ClientLog.record(url, schedule, start));
        Thread.ofPlatform().daemon().start(load);
        return load;
    }

    private long awaitReportedFailures() {
        Instant end = Instant.now().plusSeconds(2);
        return await("the availability of " + cluster + " is complete")
                .atMost(TIMEOUT)
                .pollInterval(Duration.ofSeconds(2))
                .until(
                        () -> control.get("/api/v1/clusters/" + cluster + "/availability"),
                        report -> report.path("good").asLong() > 0
                                && Instant.parse(report.path("to").asString()).isAfter(end))
                .path("bad")
                .asLong();
    }

    private List<Period> readIncidents() throws IOException, InterruptedException {
        JsonNode page = control.get("/api/v1/incidents?cluster=" + cluster);
        return page.path("items")
                .valueStream()
                .map(incident -> new Period(
                        Instant.parse(incident.path("startedAt").asString()),
                        Instant.parse(
                                incident.path("endedAt").asString(Instant.now().toString()))))
                .sorted(Comparator.comparing(Period::from))
                .toList();
    }

    @Override
    public void close() throws IOException {
        for (FaultyNode node : nodes) {
            node.close();
        }
    }
}
