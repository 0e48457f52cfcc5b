package dev.holdfast.benchmarks.failover;

import static org.awaitility.Awaitility.await;

import dev.holdfast.benchmarks.ExternalPrograms;
import dev.holdfast.endtoend.DatabaseNode;
import dev.holdfast.endtoend.NetworkNamespace;
import dev.holdfast.endtoend.SystemCommand;
import dev.holdfast.endtoend.WriteTraffic;
import dev.holdfast.testing.FreePort;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * A Patroni cluster set up from Debian packages as its documentation describes: etcd, HAProxy with Patroni health
 * checks, and synchronous replication, without which it may lose acknowledged writes.
 */
final class PatroniCluster implements ClusterUnderTest {

    static final List<String> NODES = List.of("patroni-1", "patroni-2", "patroni-3");

    /** Higher than the network numbers of the Holdfast cluster. */
    private static final int FIRST_NETWORK = 21;

    private static final int SERVER_PORT = 5432;

    private static final int API_PORT = 8008;

    private static final String PASSWORD = "benchmark";

    static final Path PATRONI = Path.of("/usr/bin/patroni");

    private static final Path PATRONICTL = Path.of("/usr/bin/patronictl");

    private static final Path ETCD = SystemCommand.find("etcd").orElse(Path.of("/usr/bin/etcd"));

    private static final Path HAPROXY = Path.of("/usr/sbin/haproxy");

    private static final Path POSTGRES = Path.of("/usr/lib/postgresql");

    private static final Duration START_TIMEOUT = Duration.ofMinutes(3);

    private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(1);

    /** Patroni responds only after the switchover has completed. */
    private static final Duration SWITCHOVER_TIMEOUT = Duration.ofMinutes(1);

    private static final JsonMapper JSON = JsonMapper.builder().build();

    private final HttpClient client =
            HttpClient.newBuilder().connectTimeout(REQUEST_TIMEOUT).build();
    private final Path directory;
    private final Timings timings;
    private final boolean hasSites;
    private final int listener = FreePort.find();
    private final int etcdPort = FreePort.find();
    private final Map<String, NetworkNamespace> networks = new LinkedHashMap<>();
    private final Map<String, Process> agents = new HashMap<>();
    private final List<Process> supportProcesses = new ArrayList<>();

    /** Patroni's timeouts in seconds, and the options of HAProxy's health check. */
    record Timings(int ttl, int loopWait, int retryTimeout, String check) {

        static final Timings DEFAULT = new Timings(30, 10, 10, "inter 3s fall 3 rise 2");

        /** The minimum values in the Patroni manual, "Dynamic Configuration Settings". */
        static final Timings TUNED = new Timings(20, 1, 3, "inter 500ms fall 2 rise 1");
    }

    private PatroniCluster(Path directory, Timings timings, boolean hasSites) throws IOException {
        this.hasSites = hasSites;
        this.timings = timings;
        this.directory = directory;
    }

    /** Describes what must be installed. Empty if nothing is missing. */
    static Optional<String> missingPrerequisite() {
        return ExternalPrograms.missingPrerequisite(
                "patroni python3-etcd etcd-server haproxy postgresql", PATRONI, PATRONICTL, ETCD, HAPROXY, POSTGRES);
    }

    static PatroniCluster start(Path directory) throws Exception {
        return start(directory, Timings.DEFAULT);
    }

    static PatroniCluster start(Path directory, Timings timings) throws Exception {
        return start(directory, timings, false);
    }

    /** @param hasSites whether each node has its own etcd member and HAProxy, instead of sharing those on the host */
    static PatroniCluster start(Path directory, Timings timings, boolean hasSites) throws Exception {
        PatroniCluster patroni = new PatroniCluster(Files.createDirectories(directory), timings, hasSites);
        try {
            patroni.start();
            return patroni;
        } catch (Exception e) {
            patroni.close();
            throw e;
        }
    }

    private void start() throws Exception {
        // PostgreSQL does not run as root, and the postgres user needs access to the data directory.
        Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwxr-xr-x"));
        for (String node : NODES) {
            networks.put(node, NetworkNamespace.create(FIRST_NETWORK + networks.size()));
        }
        List<Optional<NetworkNamespace>> places =
                hasSites ? networks.values().stream().map(Optional::of).toList() : List.of(Optional.empty());
        int peerPort = FreePort.find();
        String members = places.stream()
                .map(place -> "%1$s=http://%1$s:%2$d".formatted(addressOf(place), peerPort))
                .collect(Collectors.joining(","));
        for (Optional<NetworkNamespace> place : places) {
            String address = addressOf(place);
            String peerUrl = "http://" + address + ":" + peerPort;
            runIn(
                    place,
                    "etcd",
                    ETCD.toString(),
                    "--name=" + address,
                    "--data-dir=" + directory.resolve("etcd-" + address),
                    "--listen-client-urls=http://0.0.0.0:" + etcdPort,
                    "--advertise-client-urls=http://" + address + ":" + etcdPort,
                    "--listen-peer-urls=" + peerUrl,
                    "--initial-advertise-peer-urls=" + peerUrl,
                    "--initial-cluster=" + members);
        }
        for (String node : NODES) {
            Path data = Files.createDirectories(directory.resolve(node));
            if (new ProcessBuilder("chown", "postgres", data.toString()).start().waitFor() != 0) {
                throw new IOException("chown failed; check that the user postgres exists");
            }
            Files.writeString(directory.resolve(node + ".yml"), JSON.writeValueAsString(configuration(node)));
            restartNode(node);
        }
        for (Optional<NetworkNamespace> place : places) {
            String address = addressOf(place);
            Path proxy =
                    Files.writeString(directory.resolve("haproxy-" + address + ".cfg"), proxyConfiguration(address));
            runIn(place, "haproxy", HAPROXY.toString(), "-db", "-f", proxy.toString());
        }
        awaitRecovered(START_TIMEOUT);
    }

    private static String addressOf(Optional<NetworkNamespace> place) {
        return place.map(NetworkNamespace::innerAddress).orElse("127.0.0.1");
    }

    private void runIn(Optional<NetworkNamespace> place, String name, String... arguments) throws IOException {
        List<String> command =
                new ArrayList<>(place.map(NetworkNamespace::commandPrefix).orElse(List.of()));
        command.addAll(List.of(arguments));
        supportProcesses.add(run(name + "-" + addressOf(place), command));
    }

    /** Returns the target of clients that use the HAProxy in the site of this node. */
    WriteTraffic.Target targetIn(String node) {
        return new WriteTraffic.Target(
                InetSocketAddress.createUnresolved(network(node).innerAddress(), listener), Map.of(), PASSWORD);
    }

    private Map<String, Object> configuration(String node) throws IOException {
        NetworkNamespace network = network(node);
        String address = network.innerAddress();
        Path binDir;
        try (Stream<Path> versions = Files.list(POSTGRES)) {
            binDir = versions.max(Path::compareTo).orElseThrow().resolve("bin");
        }
        return Map.of(
                "scope",
                "benchmark",
                "name",
                node,
                "restapi",
                Map.of("listen", address + ":" + API_PORT, "connect_address", address + ":" + API_PORT),
                "etcd3",
                hasSites
                        ? Map.of(
                                "hosts",
                                networks.values().stream()
                                        .map(site -> site.innerAddress() + ":" + etcdPort)
                                        .toList())
                        : Map.of("host", network.outerAddress() + ":" + etcdPort, "use_proxies", true),
                "bootstrap",
                Map.of(
                        "dcs",
                        Map.of(
                                "ttl",
                                timings.ttl(),
                                "loop_wait",
                                timings.loopWait(),
                                "retry_timeout",
                                timings.retryTimeout(),
                                "synchronous_mode",
                                true,
                                "postgresql",
                                Map.of("use_pg_rewind", true)),
                        "pg_hba",
                        List.of(
                                "host all all 0.0.0.0/0 scram-sha-256",
                                "host replication replicator 0.0.0.0/0 scram-sha-256")),
                "postgresql",
                Map.of(
                        "listen",
                        address + ":" + SERVER_PORT,
                        "connect_address",
                        address + ":" + SERVER_PORT,
                        "data_dir",
                        data(node).toString(),
                        "bin_dir",
                        binDir.toString(),
                        "pgpass",
                        directory.resolve(node).resolve("pgpass").toString(),
                        "authentication",
                        Map.of(
                                "superuser", Map.of("username", "holdfast", "password", PASSWORD),
                                "replication", Map.of("username", "replicator", "password", PASSWORD)),
                        "parameters",
                        Map.of(
                                "unix_socket_directories",
                                directory.resolve(node).toString())));
    }

    /** Returns the HAProxy configuration from the Patroni documentation. */
    private String proxyConfiguration(String address) {
        StringBuilder text = new StringBuilder("""
                defaults
                  mode tcp
                  retries 2
                  timeout client 30m
                  timeout connect 4s
                  timeout server 30m
                  timeout check 5s
                listen primary
                  bind %s:%d
                  option httpchk OPTIONS /primary
                  http-check expect status 200
                  default-server %s on-marked-down shutdown-sessions
                """.formatted(address, listener, timings.check()));
        networks.forEach((node, network) -> text.append("  server %s %s:%d maxconn 100 check port %d%n"
                .formatted(node, network.innerAddress(), SERVER_PORT, API_PORT)));
        return text.toString();
    }

    /** Returns the command that lists the members with their roles and lag. */
    List<String> listCommand() {
        Path configuration = directory.resolve(NODES.getFirst() + ".yml");
        return List.of(PATRONICTL.toString(), "--config-file", configuration.toString(), "list");
    }

    private Path data(String node) {
        return directory.resolve(node).resolve("data");
    }

    private Process run(String name, List<String> command) throws IOException {
        return new ProcessBuilder(command)
                .redirectInput(Path.of("/dev/null").toFile())
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(
                        directory.resolve(name + ".log").toFile()))
                .start();
    }

    @Override
    public String name() {
        return "patroni";
    }

    @Override
    public void prepare() {
        // Patroni does not limit the number of failovers.
    }

    @Override
    public String primary() throws IOException {
        return NODES.stream()
                .filter(this::isPrimary)
                .findFirst()
                .orElseThrow(() -> new IOException("no node reports that it is the primary"));
    }

    private boolean isPrimary(String node) {
        return get(node, "/primary")
                .filter(response -> response.statusCode() == 200)
                .isPresent();
    }

    private Optional<HttpResponse<String>> get(String node, String path) {
        HttpRequest request =
                HttpRequest.newBuilder(api(node, path)).timeout(REQUEST_TIMEOUT).build();
        try {
            return Optional.of(client.send(request, HttpResponse.BodyHandlers.ofString()));
        } catch (IOException e) {
            return Optional.empty(); // The node is frozen, partitioned or not started yet.
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return Optional.empty();
        }
    }

    private URI api(String node, String path) {
        return URI.create("http://" + network(node).innerAddress() + ":" + API_PORT + path);
    }

    @Override
    public DatabaseNode node(String node) {
        return new DatabaseNode(
                () -> Optional.ofNullable(agents.get(node))
                        .filter(Process::isAlive)
                        .map(Process::pid),
                data(node));
    }

    @Override
    public NetworkNamespace network(String node) {
        NetworkNamespace network = networks.get(node);
        if (network == null) {
            throw new IllegalArgumentException("unknown node \"" + node + "\"");
        }
        return network;
    }

    @Override
    public WriteTraffic.Target target() {
        return WriteTraffic.Target.onNetworks(listener, networks, SERVER_PORT, PASSWORD);
    }

    @Override
    public void restartNode(String node) throws IOException {
        List<String> command = new ArrayList<>(network(node).commandPrefix());
        // setpriv uses exec, so faults are injected into the Patroni process itself.
        command.addAll(List.of("setpriv", "--reuid=postgres", "--regid=postgres", "--clear-groups"));
        command.addAll(
                List.of(PATRONI.toString(), directory.resolve(node + ".yml").toString()));
        agents.put(node, run(node, command));
    }

    @Override
    public void switchover() throws IOException, InterruptedException {
        String primary = primary();
        HttpRequest request = HttpRequest.newBuilder(api(primary, "/switchover"))
                .timeout(SWITCHOVER_TIMEOUT)
                .POST(HttpRequest.BodyPublishers.ofString(JSON.writeValueAsString(Map.of("leader", primary))))
                .build();
        HttpResponse<String> response = client.send(request, HttpResponse.BodyHandlers.ofString());
        if (response.statusCode() != 200) {
            throw new IOException("Patroni rejected the switchover: " + response.body());
        }
    }

    @Override
    public void awaitNewPrimary(String formerPrimary, long postmasterPid, Duration timeout) {
        await("Patroni has a primary again")
                .atMost(timeout)
                .pollInterval(Duration.ofMillis(100))
                .until(() -> NODES.stream()
                        .filter(this::isPrimary)
                        .anyMatch(node -> !node.equals(formerPrimary)
                                || node(formerPrimary).hasRestarted(postmasterPid)));
    }

    @Override
    public void awaitRecovered(Duration timeout) {
        await("Patroni has a primary and two standbys, one of them synchronous")
                .atMost(timeout)
                .pollInterval(Duration.ofMillis(100))
                .until(() -> NODES.stream()
                        .filter(this::isPrimary)
                        .flatMap(node -> get(node, "/cluster").stream())
                        .anyMatch(response -> isRecovered(JSON.readTree(response.body()))));
    }

    private static boolean isRecovered(JsonNode cluster) {
        int following = 0;
        boolean synchronous = false;
        for (JsonNode member : cluster.path("members")) {
            boolean running = List.of("running", "streaming")
                    .contains(member.path("state").asString(""));
            boolean caughtUp =
                    member.path("lag").isNumber() && member.path("lag").asLong() == 0;
            if (running && (caughtUp || member.path("role").asString("").equals("leader"))) {
                following++;
            }
            synchronous |= member.path("role").asString("").equals("sync_standby");
        }
        return following == NODES.size() && synchronous;
    }

    @Override
    public SelfReport selfReport() {
        return SelfReport.NONE;
    }

    @Override
    public void close() throws IOException {
        for (String node : agents.keySet()) {
            try {
                node(node).crash();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }
        supportProcesses.forEach(Process::destroy);
        for (NetworkNamespace network : networks.values()) {
            network.close();
        }
    }
}
