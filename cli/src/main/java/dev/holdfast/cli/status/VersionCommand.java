package dev.holdfast.cli.status;

import dev.holdfast.cli.api.ApiPath;
import dev.holdfast.cli.output.Column;
import dev.holdfast.cli.output.Json;
import dev.holdfast.cli.output.OutputOptions;
import dev.holdfast.cli.output.Table;
import dev.holdfast.cli.session.Session;
import java.util.List;
import java.util.Objects;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Shows the version of the command and of every process. */
@Command(
        name = "version",
        description = "Show the versions of this command, the services, the gateways and the agents.")
public final class VersionCommand implements Runnable {

    /** From the manifest of the JAR file. */
    private static final String CLIENT =
            Objects.requireNonNullElse(VersionCommand.class.getPackage().getImplementationVersion(), "unknown");

    @Mixin
    private OutputOptions output = new OutputOptions();

    @Option(names = "--client", description = "Show only the version of this command, without contacting the API.")
    private boolean clientOnly;

    private final Session session;

    public VersionCommand(Session session) {
        this.session = session;
    }

    @Override
    public void run() {
        ObjectNode document = Json.object().put("client", CLIENT);
        if (output.isTable()) {
            // Printed first, so that it is shown even if the API is unavailable.
            session.terminal().print("Client: " + CLIENT);
        }
        if (!clientOnly) {
            document.setAll(session.api().get(ApiPath.of("processes")).asObject());
        }
        if (!clientOnly || !output.isTable()) {
            output.print(session.terminal(), document, () -> render(document));
        }
    }

    private static String render(JsonNode document) {
        List<String> versions =
                document.path("versions").valueStream().map(JsonNode::asString).toList();
        JsonNode processes = document.path("processes");
        long unconfirmed = processes
                .valueStream()
                .filter(process -> !Json.text(process, "state").equals("RUNNING") || !process.has("version"))
                .count();
        return "Server: " + (versions.isEmpty() ? "unknown" : String.join(", ", versions))
                + (versions.size() > 1 ? " (mixed versions)" : "")
                + (unconfirmed > 0
                        ? "; not confirmed for " + unconfirmed + " of " + processes.size() + " processes"
                        : "")
                + "\n\n" + Table.of(Column.parse("component id version state observedAt"), processes);
    }
}
