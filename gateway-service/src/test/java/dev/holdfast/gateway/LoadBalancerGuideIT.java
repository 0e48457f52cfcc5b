package dev.holdfast.gateway;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.holdfast.testing.OptionalTools;
import java.io.IOException;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the HAProxy configuration of the virtual machine guide in front of a gateway, a stand-in and a dead host. */
@Tag("system")
class LoadBalancerGuideIT {

    private static String find(String file, String regex) throws IOException {
        return Pattern.compile(regex, Pattern.DOTALL)
                .matcher(Files.readString(Path.of("..", file)))
                .results()
                .findFirst()
                .orElseThrow()
                .group(1);
    }

    private static int freePort() throws IOException {
        try (ServerSocket socket = new ServerSocket(0)) {
            return socket.getLocalPort();
        }
    }

    @Test
    void losesNoRequestWhenAGatewayIsStopped(@TempDir Path directory) throws Exception {
        Path haproxy = OptionalTools.require(
                Stream.concat(OptionalTools.onPath("haproxy"), Stream.of(Path.of("/usr/sbin/haproxy")))
                        .filter(Files::isExecutable)
                        .findFirst(),
                "HAProxy; run apt-get install haproxy");
        String delay = find("deploy/systemd/examples/gateway.yaml", "shutdown-delay: (\\S+)");
        int port = freePort();
        try (TestNode node = new TestNode("node");
                TestNode standIn = new TestNode("stand-in");
                HttpClient client = HttpClient.newBuilder()
                        .version(HttpClient.Version.HTTP_1_1)
                        .build();
                TestGateway gateway = TestGateway.start(directory, "--holdfast.gateway.shutdown-delay=" + delay)) {
            gateway.declare(TestSettings.withLongTimeouts(true), List.of(node));
            Path configuration = Files.writeString(
                    directory.resolve("haproxy.cfg"),
                    find("docs/guides/packages.md", "```haproxy\n(.*?)```")
                            .replace("bind :80", "bind 127.0.0.1:" + port)
                            .replace(
                                    "control-1:8080",
                                    "127.0.0.1:%d port %d"
                                            .formatted(
                                                    gateway.process().dataPort(),
                                                    gateway.process().controlPort()))
                            .replace(
                                    "control-2:8080",
                                    standIn.address() + " port "
                                            + standIn.address().port())
                            .replace("control-3:8080", "127.0.0.1:%1$d port %1$d".formatted(freePort())));
            Process balancer = new ProcessBuilder(haproxy.toString(), "-db", "-f", configuration.toString())
                    .redirectErrorStream(true)
                    .redirectOutput(directory.resolve("haproxy.log").toFile())
                    .start();
            // A client does not repeat a POST by itself.
            HttpRequest post = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + "/"))
                    .POST(HttpRequest.BodyPublishers.noBody())
                    .build();
            try {
                await().ignoreExceptions()
                        .until(
                                () -> client.send(post, HttpResponse.BodyHandlers.ofString())
                                        .body(),
                                body -> body.startsWith("node "));
                Thread shutdown = Thread.ofPlatform().start(gateway.process()::close);
                HttpResponse<String> response;
                do {
                    Thread.sleep(10);
                    response = client.send(post, HttpResponse.BodyHandlers.ofString());
                    assertThat(response.statusCode()).isEqualTo(200);
                } while (shutdown.isAlive());

                assertThat(response.body()).startsWith("stand-in ");
            } finally {
                balancer.destroy();
            }
        }
    }
}
