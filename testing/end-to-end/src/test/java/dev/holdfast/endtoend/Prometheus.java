package dev.holdfast.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.quickstart.port.Ports;
import dev.holdfast.testing.FreePort;
import java.io.IOException;
import java.net.URLEncoder;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** A Prometheus server that scrapes the default quickstart every second, and loads the chart's rules. */
final class Prometheus implements AutoCloseable {

    static final String INSTALLATION = "quickstart";
    static final int TARGETS = 4 + Ports.DATABASE_NODES;
    static final Path RULES = RunningQuickstart.home().resolve("helm/holdfast/files/prometheus-rules.yaml");

    private static final JsonMapper JSON = JsonMapper.builder().build();

    private final Process process;
    private final String address;

    private Prometheus(Process process, String address) {
        this.process = process;
        this.address = address;
    }

    /** Skips the test if Prometheus is not installed. With {@code CI=true}, fails it instead. */
    static void require(Shell shell) throws IOException, InterruptedException {
        shell.require("prometheus --version && promtool --version", "Install Prometheus: apt-get install prometheus");
    }

    /** Returns before the server accepts queries. */
    static Prometheus start(RunningQuickstart quickstart, Path directory) throws IOException {
        Path configuration = Files.writeString(directory.resolve("prometheus.yaml"), configuration(quickstart));
        String address = "127.0.0.1:" + FreePort.find();
        Process process = new ProcessBuilder(
                        "prometheus",
                        "--config.file=" + configuration,
                        "--storage.tsdb.path=" + directory.resolve("data"),
                        "--web.listen-address=" + address,
                        "--log.level=warn")
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        return new Prometheus(process, address);
    }

    private static String configuration(RunningQuickstart quickstart) {
        Ports ports = quickstart.ports();
        StringBuilder yaml = new StringBuilder("""
                global: {scrape_interval: 1s}
                rule_files: ['%s']
                scrape_configs:
                  - job_name: holdfast
                    metrics_path: /actuator/prometheus
                    authorization: {credentials: '%s'}
                    static_configs:
                """.formatted(RULES, quickstart.token()));
        yaml.append(target("gateway", ports.gatewayControl()));
        yaml.append(target("region", ports.region()));
        yaml.append(target("health", ports.health(1)));
        yaml.append(target("failover", ports.failover()));
        for (int number = 1; number <= Ports.DATABASE_NODES; number++) {
            yaml.append(target("agent", ports.agent(number)));
        }
        return yaml.toString();
    }

    private static String target(String job, int port) {
        return "      - {targets: ['127.0.0.1:%d'], labels: {job: holdfast-%s, installation: %s}}\n"
                .formatted(port, job, INSTALLATION);
    }

    /** Evaluates an instant query, and returns its samples. Fails if Prometheus reports an error. */
    List<JsonNode> query(String expression) throws IOException, InterruptedException {
        return get("query?query=" + encode(expression))
                .path("result")
                .valueStream()
                .toList();
    }

    /** Returns the label names of all series that have ever matched the selector; empty if there are none. */
    Set<String> labelNames(String selector) throws IOException, InterruptedException {
        return get("series?" + encode("match[]") + "=" + encode(selector))
                .valueStream()
                .flatMap(series -> series.propertyNames().stream())
                .collect(Collectors.toSet());
    }

    /** Returns the loaded rules, each with its {@code name} and {@code query}. */
    List<JsonNode> rules() throws IOException, InterruptedException {
        return get("rules")
                .path("groups")
                .valueStream()
                .flatMap(group -> group.path("rules").valueStream())
                .toList();
    }

    private JsonNode get(String path) throws IOException, InterruptedException {
        HttpResponse<String> response = Http.get("http://" + address + "/api/v1/" + path);
        assertThat(response.statusCode())
                .as("status of the response %s", response.body())
                .isEqualTo(200);
        return JSON.readTree(response.body()).path("data");
    }

    private static String encode(String value) {
        return URLEncoder.encode(value, StandardCharsets.UTF_8);
    }

    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
    }
}
