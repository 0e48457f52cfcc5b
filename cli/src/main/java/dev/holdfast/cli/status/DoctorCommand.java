package dev.holdfast.cli.status;

import dev.holdfast.cli.api.ApiClient;
import dev.holdfast.cli.api.ApiPath;
import dev.holdfast.cli.exit.CommandException;
import dev.holdfast.cli.exit.ExitCode;
import dev.holdfast.cli.output.Json;
import dev.holdfast.cli.output.OutputOptions;
import dev.holdfast.cli.resource.ResourceKind;
import dev.holdfast.cli.session.Session;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Lists all current risks, and optionally writes a support bundle. */
@Command(
        name = "doctor",
        description =
                "List all current risks and single points of failure with their next steps, the worst first. Exits"
                        + " with 7 if one is critical, or something could not be checked.")
public final class DoctorCommand implements Callable<Integer> {

    private static final Duration BUNDLE_TIMEOUT = Duration.ofMinutes(1);
    private static final int BUNDLE_EVENTS = 5000;
    private static final int BUNDLE_HISTORY = 200;

    @Parameters(arity = "0..1", paramLabel = "CLUSTER", description = "Check only this cluster and the control plane.")
    private @Nullable String clusterId;

    @Option(
            names = "--bundle",
            paramLabel = "FILE",
            description = "Also write a ZIP file with the state and recent events of all clusters. Secrets are masked.")
    private @Nullable Path bundle;

    @Mixin
    private OutputOptions output = new OutputOptions();

    private final Session session;

    public DoctorCommand(Session session) {
        this.session = session;
    }

    @Override
    public Integer call() {
        ApiClient api = session.api();
        JsonNode diagnosis = api.get(ApiPath.of("diagnosis").with("cluster", clusterId));
        JsonNode findings = diagnosis.path("items");
        output.print(
                session.terminal(),
                diagnosis,
                () -> findings.isEmpty()
                        ? "No risks found."
                        : findings.valueStream().map(DoctorCommand::render).collect(Collectors.joining("\n")));
        if (bundle != null) {
            writeBundle(api, bundle, diagnosis);
        }
        boolean healthy = findings.valueStream()
                .allMatch(finding -> Set.of("WARNING", "NOTE").contains(Json.text(finding, "severity")));
        return (healthy ? ExitCode.OK : ExitCode.FAILED).value();
    }

    private static String render(JsonNode finding) {
        String next = Json.text(finding, "next");
        String runbook = Json.text(finding, "runbookUrl");
        return "%-8s  %s: %s"
                        .formatted(
                                Json.text(finding, "severity"),
                                Json.text(finding, "subject"),
                                Json.text(finding, "summary"))
                + (next.isEmpty() ? "" : "\n          Next: " + next)
                + (runbook.isEmpty() ? "" : "\n          Runbook: " + runbook);
    }

    /** Reads only what the scope {@code read} allows, in which the API masks all secrets. */
    private void writeBundle(ApiClient api, Path file, JsonNode diagnosis) {
        ObjectNode status = StatusCommand.load(api, clusterId);
        ObjectNode parts = Json.object().set("doctor", diagnosis).set("status", status);
        Details details = new Details();
        for (JsonNode cluster : status.path("clusters")) {
            if (cluster.path("primary").has("guaranteed")) {
                Stream.of("replication", "readiness")
                        .forEach(name -> details.add(
                                cluster.asObject(),
                                name,
                                () -> api.get(ApiPath.of("clusters", Json.text(cluster, "id"), name))));
            }
        }
        Stream.of("risks", "processes", "store", "observers", "region-matrix")
                .forEach(name -> details.add(parts, name, () -> api.get(ApiPath.of(name))));
        Map<String, Integer> lists = new TreeMap<>(Map.of("journal", BUNDLE_EVENTS, "availability", Integer.MAX_VALUE));
        Stream.of(ResourceKind.values())
                .filter(kind -> !Set.of(ResourceKind.BACKUP, ResourceKind.SNAPSHOT, ResourceKind.OBSERVER)
                        .contains(kind))
                .forEach(kind -> lists.put(
                        kind.plural(), kind.type() == ResourceKind.Type.HISTORY ? BUNDLE_HISTORY : Integer.MAX_VALUE));
        lists.forEach((name, limit) ->
                details.add(parts, name, () -> parts.arrayNode().addAll(api.list(ApiPath.of(name), limit))));
        Map<String, CommandException> failures = details.load(BUNDLE_TIMEOUT);
        ObjectNode errors = parts.putObject("errors");
        failures.forEach((name, failure) -> errors.put(name, failure.getMessage()));
        try (ZipOutputStream zip = new ZipOutputStream(Files.newOutputStream(file))) {
            for (Map.Entry<String, JsonNode> part : parts.properties()) {
                zip.putNextEntry(new ZipEntry(part.getKey() + ".json"));
                zip.write(part.getValue().toPrettyString().getBytes(StandardCharsets.UTF_8));
            }
        } catch (IOException e) {
            throw new CommandException(ExitCode.USAGE, "cannot write " + file + ": " + e, e);
        }
        session.terminal()
                .note("Wrote " + file
                        + (failures.isEmpty()
                                ? ""
                                : " without " + String.join(", ", failures.keySet()) + "; see errors.json in it"));
    }
}
