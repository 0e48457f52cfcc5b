package dev.holdfast.benchmarks.proxy;

import static org.awaitility.Awaitility.await;

import dev.holdfast.benchmarks.ExternalPrograms;
import dev.holdfast.quickstart.service.Services;
import dev.holdfast.testing.FreePort;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * A running HAProxy or nginx from Debian packages, or a plain Spring Cloud Gateway, configured for node failures as its
 * manual allows: HAProxy checks as often as Holdfast, connections are kept alive, and retryable requests are retried on
 * another node.
 */
public record ProxyProcess(String name, String url, Process process) implements AutoCloseable {

    static final String ACCESS_LOG = "holdfast-access-log";

    static final String SPRING = "scg";

    static final String SPRING_ROUTE = "scg-route";

    public static final Path HAPROXY = Path.of("/usr/sbin/haproxy");

    static final Path NGINX = Path.of("/usr/sbin/nginx");

    static final Path BLACKBOX = Path.of("/usr/bin/prometheus-blackbox-exporter");

    private static final Duration START_TIMEOUT = Duration.ofSeconds(60);

    private static final int CONNECT_TIMEOUT_MILLIS = 1000;

    /** The Spring Cloud Gateway features to enable. */
    public enum Features {
        /** Load balancing, retries and a circuit breaker. */
        ALL,
        /** One route to the first node, and nothing else. */
        NONE
    }

    /** Describes what must be installed to run all proxies. Empty if nothing is missing. */
    public static Optional<String> missingProxies() {
        return ExternalPrograms.missingPrerequisite("haproxy nginx-light", HAPROXY, NGINX);
    }

    /** Starts the Prometheus blackbox exporter, which probes the target named in each request. */
    public static ProxyProcess blackboxExporter(Path directory) throws IOException {
        int port = FreePort.find();
        Path configuration = directory.resolve("blackbox.yml");
        Files.writeString(configuration, """
            modules:
              http_2xx:
                prober: http
                http:
                  preferred_ip_protocol: ip4
            """);
        return start(
                "blackbox",
                port,
                directory,
                List.of(
                        BLACKBOX.toString(),
                        "--config.file=" + configuration,
                        "--web.listen-address=127.0.0.1:" + port,
                        "--log.level=error"));
    }

    /**
     * Starts HAProxy.
     *
     * @param nodes the backends, each as {@code host:port}
     */
    public static ProxyProcess haproxy(Path directory, List<String> nodes) throws IOException {
        return haproxy(directory, nodes, 3, "", "");
    }

    /**
     * Starts HAProxy for clusters in which most nodes may fail. It can try eight nodes, takes a node out for a few seconds
     * after three failed requests, and repeats no POST that it has sent.
     */
    public static ProxyProcess haproxyForFaults(Path directory, List<String> nodes) throws IOException {
        return haproxy(
                directory,
                nodes,
                7,
                "http-request disable-l7-retry if METH_POST",
                "downinter 2s observe layer7 error-limit 3 on-error mark-down");
    }

    private static ProxyProcess haproxy(
            Path directory, List<String> nodes, int retries, String rule, String serverOptions) throws IOException {
        int port = FreePort.find();
        Path configuration = directory.resolve("haproxy.cfg");
        Files.writeString(configuration, """
            defaults
              mode http
              retries %d
              option redispatch 1
              retry-on all-retryable-errors
              timeout client 30s
              timeout connect 500ms
              timeout server 2s
              timeout check 300ms
            listen nodes
              bind 127.0.0.1:%d
              balance roundrobin
              option httpchk GET /health
              %s
              default-server check inter 500ms fall 3 rise 2 %s
            %s""".formatted(
                        retries,
                        port,
                        rule,
                        serverOptions,
                        lines(nodes, node -> "  server node-" + nodes.indexOf(node) + " " + node)));
        return start("haproxy", port, directory, List.of(HAPROXY.toString(), "-db", "-f", configuration.toString()));
    }

    public static ProxyProcess nginx(Path directory, List<String> nodes) throws IOException {
        int port = FreePort.find();
        Files.writeString(
                directory.resolve("nginx.conf"), """
            daemon off;
            pid nginx.pid;
            error_log nginx-error.log;
            events { worker_connections 4096; }
            http {
              access_log off;
              upstream nodes {
                keepalive 64;
            %2$s  }
              server {
                listen 127.0.0.1:%1$d;
                location / {
                  proxy_pass http://nodes;
                  proxy_http_version 1.1;
                  proxy_set_header Connection "";
                  proxy_connect_timeout 500ms;
                  proxy_read_timeout 2s;
                  proxy_next_upstream error timeout http_502 http_503 http_504;
                }
              }
            }
            """.formatted(port, lines(nodes, node -> "    server " + node + ";")));
        return start("nginx", port, directory, nginx(directory, "nginx.conf"));
    }

    /**
     * Starts one nginx that serves a static response on all of the addresses.
     *
     * @param addresses each as {@code host:port}
     */
    public static ProxyProcess backendServers(Path directory, List<String> addresses) throws IOException {
        Files.writeString(directory.resolve("servers.conf"), """
            daemon off;
            pid servers.pid;
            error_log servers-error.log;
            events { worker_connections 20000; }
            http {
              access_log off;
              keepalive_requests 1000000000;
              default_type text/plain;
              server {
            %s    location / { return 200 "%s"; }
              }
            }
            """.formatted(
                        lines(addresses, address -> "    listen " + address + ";"), "x".repeat(1000)));
        int port = Integer.parseInt(addresses.getFirst().replaceAll(".*:", ""));
        return start("servers", port, directory, nginx(directory, "servers.conf"));
    }

    private static List<String> nginx(Path directory, String configuration) {
        return List.of(NGINX.toString(), "-p", directory.toString(), "-c", configuration);
    }

    /** Starts Spring Cloud Gateway with the JVM options of the quickstart's gateway. */
    public static ProxyProcess springCloudGateway(Path directory, List<String> nodes, Features features)
            throws IOException {
        int port = FreePort.find();
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(Services.jvmOptions(Services.GATEWAY));
        command.addAll(List.of("-jar", springCloudGatewayJar().toString()));
        command.add("--server.port=" + port);
        command.add("--server.address=127.0.0.1");
        IntStream.range(0, nodes.size())
                .forEach(i -> command.add("--spring.cloud.discovery.client.simple.instances.nodes[" + i
                        + "].uri=http://" + nodes.get(i)));
        if (features == Features.NONE) {
            command.add("--spring.profiles.active=route");
        }
        return start(features == Features.ALL ? SPRING : SPRING_ROUTE, port, directory, command);
    }

    /**
     * Starts a second Holdfast gateway with the command line and environment of a quickstart's gateway. Linux only.
     *
     * @param accessLog the file to which the new gateway logs every request
     */
    public static ProxyProcess holdfastWithAccessLog(Path directory, ProcessHandle original, Path accessLog)
            throws IOException {
        int port = FreePort.find();
        // Linux shares CPU time between sessions, and the quickstart starts each process in its own.
        List<String> command = new ArrayList<>(List.of("setsid"));
        command.addAll(readProcessFile(original, "cmdline"));
        command.addAll(List.of(
                "--holdfast.gateway.data-port=" + port,
                "--holdfast.gateway.control-port=" + FreePort.find(),
                "--holdfast.gateway.snapshot-file=" + directory.resolve(ACCESS_LOG + "-snapshot.json"),
                "--holdfast.gateway.access-log.enabled=true",
                "--holdfast.gateway.access-log.file=" + accessLog));
        ProcessBuilder builder = new ProcessBuilder(command);
        for (String variable : readProcessFile(original, "environ")) {
            String[] nameAndValue = variable.split("=", 2);
            builder.environment().put(nameAndValue[0], nameAndValue[1]);
        }
        return start(ACCESS_LOG, port, directory, builder);
    }

    private static List<String> readProcessFile(ProcessHandle process, String name) throws IOException {
        return List.of(Files.readString(Path.of("/proc", Long.toString(process.pid()), name))
                .split("\0", 0));
    }

    static Path springCloudGatewayJar() {
        return Path.of(System.getProperty("holdfast.home", "."))
                .resolve("testing/benchmarks/spring-cloud-gateway/target/spring-cloud-gateway-peer.jar");
    }

    private static String lines(List<String> nodes, UnaryOperator<String> line) {
        return nodes.stream().map(node -> line.apply(node) + "\n").collect(Collectors.joining());
    }

    private static ProxyProcess start(String name, int port, Path directory, List<String> command) throws IOException {
        return start(name, port, directory, new ProcessBuilder(command));
    }

    private static ProxyProcess start(String name, int port, Path directory, ProcessBuilder builder)
            throws IOException {
        Process process = builder.redirectErrorStream(true)
                .redirectOutput(directory.resolve(name + ".log").toFile())
                .start();
        Runtime.getRuntime().addShutdownHook(new Thread(process::destroy));
        ProxyProcess proxy = new ProxyProcess(name, "http://127.0.0.1:" + port, process);
        try {
            await(name + " accepts connections").atMost(START_TIMEOUT).until(() -> isListening(port));
            return proxy;
        } catch (RuntimeException e) {
            proxy.close();
            throw new IOException(name + " did not start; see " + directory.resolve(name + ".log"), e);
        }
    }

    private static boolean isListening(int port) {
        try (Socket socket = new Socket()) {
            socket.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), CONNECT_TIMEOUT_MILLIS);
            return true;
        } catch (IOException e) {
            return false; // Not listening yet.
        }
    }

    @Override
    public void close() {
        process.destroy();
    }
}
