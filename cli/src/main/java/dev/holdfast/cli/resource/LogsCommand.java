package dev.holdfast.cli.resource;

import dev.holdfast.cli.api.ApiPath;
import dev.holdfast.cli.exit.CommandException;
import dev.holdfast.cli.exit.ExitCode;
import dev.holdfast.cli.output.Json;
import dev.holdfast.cli.session.Session;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;

/** Prints the end of a PostgreSQL node's server log, or of an application instance's output. */
@Command(name = "logs", description = "Print the end of a PostgreSQL server's log or an instance's output.")
public final class LogsCommand implements Runnable {

    @Parameters(paramLabel = "NODE", description = "ID of a PostgreSQL node, or of an application instance on a host.")
    private String node = "";

    @Option(names = "--lines", paramLabel = "N", description = "Number of lines, at most 1000. Default: 100.")
    private int lines = 100;

    private final Session session;

    public LogsCommand(Session session) {
        this.session = session;
    }

    @Override
    public void run() {
        JsonNode spec = session.api().get(ResourceKind.NODE.path(node)).path("spec");
        if (spec.hasNonNull("agent")) {
            JsonNode log = session.api().get(ResourceKind.NODE.path(node, "log").with("lines", lines));
            print(log.path("lines"));
            if (log.hasNonNull("warning")) {
                session.terminal().note("warning: " + Json.text(log, "warning"));
            }
        } else {
            print(instanceOutput(Json.text(spec, "cluster")));
        }
    }

    private JsonNode instanceOutput(String application) {
        ApiPath output = ApiPath.of("applications", application, "instances", node, "output");
        return session.api()
                .find(output.with("lines", lines))
                .orElseThrow(() -> new CommandException(
                        ExitCode.NOT_FOUND,
                        "Holdfast has no log of " + node + ", which is neither a PostgreSQL node nor an application"
                                + " instance on a host; for a pod, use `kubectl logs`"));
    }

    private void print(JsonNode text) {
        text.forEach(line -> session.terminal().print(line.asString()));
    }
}
