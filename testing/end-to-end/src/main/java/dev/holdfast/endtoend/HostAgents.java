package dev.holdfast.endtoend;

import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.SimpleFileServer;
import dev.holdfast.quickstart.process.Jvm;
import dev.holdfast.quickstart.service.Services;
import dev.holdfast.testing.FreePort;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import tools.jackson.databind.json.JsonMapper;

/** Runs host agents as separate processes, and a file server from which they download the sample node artifact. */
public final class HostAgents implements AutoCloseable {

    private static final Duration START_TIMEOUT = Duration.ofMinutes(1);

    private final RunningQuickstart quickstart;
    private final Path home;
    private final Path directory;
    private final Path artifact = Services.jar(RunningQuickstart.home(), "quickstart-launcher");
    private final List<Process> agents = new ArrayList<>();
    private final HttpServer fileServer;

    /** @param home the source tree whose agent is run, which must have been built */
    public HostAgents(RunningQuickstart quickstart, Path home, Path directory) {
        this.quickstart = quickstart;
        this.home = home;
        this.directory = directory;
        this.fileServer = SimpleFileServer.createFileServer(
                new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
                artifact.getParent(),
                SimpleFileServer.OutputLevel.NONE);
        fileServer.start();
    }

    /** Starts the agent of a host and returns its port. */
    public int start(String host) throws IOException {
        int port = FreePort.find();
        Path state = Files.createDirectories(directory.resolve(host));
        String token = digest(
                ("host-control/" + host + ":" + quickstart.secret(Services.REGION)).getBytes(StandardCharsets.UTF_8));
        Map<String, Object> settings = Map.of(
                "server.port",
                port,
                "server.address",
                "127.0.0.1",
                "holdfast.agent.host",
                host,
                "holdfast.agent.state-directory",
                state.toString(),
                "holdfast.access.tokens",
                List.of(Services.tokenProperties(
                        Services.REGION, digest(token.getBytes(StandardCharsets.UTF_8)), "host-control")));
        List<String> command = new ArrayList<>(List.of(Jvm.executable()));
        command.addAll(Services.jvmOptions(Services.AGENT));
        command.addAll(List.of("-jar", Services.jar(home, Services.AGENT).toString()));
        ProcessBuilder agent = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve(host + ".log").toFile());
        agent.environment().put("SPRING_APPLICATION_JSON", JsonMapper.shared().writeValueAsString(settings));
        agents.add(agent.start());
        await("the agent of " + host + " responds")
                .atMost(START_TIMEOUT)
                .ignoreExceptions()
                .until(() -> Http.get("http://127.0.0.1:" + port + "/actuator/health")
                                .statusCode()
                        == 200);
        return port;
    }

    /** Returns the agents in the order in which they were started. */
    public List<ProcessHandle> processes() {
        return agents.stream().map(Process::toHandle).toList();
    }

    /** Returns a release of the sample node that fails every request with {@code status}, unless that is 200. */
    public String release(String version, int status) throws IOException {
        return """
                {"version": "%s", "artifact": {"url": "http://127.0.0.1:%d/%s", "sha256": "%s"},
                 "command": ["%s", "-Xmx32m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "-cp", "{artifact}",
                             "dev.holdfast.quickstart.node.SampleNode", "{node}", "{region}", "{port}"],
                 "environment": {"FAULT": "%s"}}""".formatted(
                        version,
                        fileServer.getAddress().getPort(),
                        artifact.getFileName(),
                        digest(Files.readAllBytes(artifact)),
                        Jvm.executable(),
                        status == 200 ? "none" : status);
    }

    private static String digest(byte[] content) {
        try {
            return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(content));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Stops the agents, and kills their instances, which would outlive them. */
    @Override
    public void close() {
        fileServer.stop(0);
        List<ProcessHandle> instances =
                agents.stream().flatMap(Process::descendants).toList();
        agents.forEach(Process::destroy);
        try {
            for (Process agent : agents) {
                if (!agent.waitFor(20, TimeUnit.SECONDS)) {
                    agent.destroyForcibly();
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        instances.forEach(ProcessHandle::destroyForcibly);
    }
}
