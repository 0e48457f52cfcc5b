package dev.holdfast.cli;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.holdfast.cli.exit.ExitCode;
import dev.holdfast.cli.output.Terminal;
import dev.holdfast.cli.session.Environment;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;

/**
 * The training run for the JVM's class data sharing archive, which holds the classes that this run loads. It sends
 * typical commands to a loopback server, so that no installation is needed. The {@code holdfast} script starts it.
 */
public final class CacheTraining {

    /** One document with enough fields to serve as the response to every request. */
    private static final String RESPONSE = """
            {"id": "db", "state": "SUCCEEDED", "version": 1, "items": [],
             "regions": [{"id": "local", "zones": ["a"]}],
             "clusters": [{"id": "db", "primary": {"guaranteed": {}}, "members": [{"id": "db-1"}]}],
             "standbys": [{"node": "db-1", "lagBytes": 0, "streaming": true}]}""";

    private static final List<String> COMMANDS = List.of(
            "status",
            "status -o json",
            "get cluster db",
            "get nodes -o yaml",
            "describe node db",
            "backup db --wait",
            "--help");

    private CacheTraining() {}

    /**
     * Runs the training commands. The arguments are ignored.
     *
     * @throws IOException if the loopback server cannot be bound
     * @throws IllegalStateException if a command fails
     */
    public static void main(String[] arguments) throws IOException {
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0), 0);
        server.createContext("/", CacheTraining::respond);
        server.start();
        try {
            Map<String, String> variables = Map.of(
                    "HOLDFAST_SERVER",
                    "http://127.0.0.1:" + server.getAddress().getPort(),
                    "HOLDFAST_TOKEN",
                    "training");
            for (String command : COMMANDS) {
                StringWriter output = new StringWriter();
                Terminal terminal = new Terminal(new PrintWriter(output), new PrintWriter(output));
                if (Holdfast.run(Environment.ofProcess(terminal, variables), command.split(" "))
                        != ExitCode.OK.value()) {
                    throw new IllegalStateException("holdfast " + command + " failed: " + output);
                }
            }
        } finally {
            server.stop(0);
        }
    }

    private static void respond(HttpExchange exchange) throws IOException {
        try (exchange) {
            exchange.sendResponseHeaders(200, 0);
            exchange.getResponseBody().write(RESPONSE.getBytes(StandardCharsets.UTF_8));
        }
    }
}
