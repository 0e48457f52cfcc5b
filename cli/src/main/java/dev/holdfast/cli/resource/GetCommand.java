package dev.holdfast.cli.resource;

import dev.holdfast.cli.api.ApiPath;
import dev.holdfast.cli.exit.CommandException;
import dev.holdfast.cli.output.Json;
import dev.holdfast.cli.output.OutputOptions;
import dev.holdfast.cli.output.Table;
import dev.holdfast.cli.output.Yaml;
import dev.holdfast.cli.session.Converters;
import dev.holdfast.cli.session.Session;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Lists resources, or shows one. */
@Command(name = "get", description = "List resources, or show one.")
public final class GetCommand implements Runnable {

    private static final int DEFAULT_HISTORY_LIMIT = 50;

    @Parameters(
            index = "0",
            paramLabel = "KIND",
            completionCandidates = ResourceKind.Names.class,
            description = "Singular or plural of: ${COMPLETION-CANDIDATES}.")
    private ResourceKind kind = ResourceKind.CLUSTER;

    @Parameters(index = "1", arity = "0..1", paramLabel = "ID", description = "Show only this resource.")
    private @Nullable String id;

    @Option(
            names = "--cluster",
            paramLabel = "ID",
            description = "List only those of this cluster. Required for backups.")
    private @Nullable String cluster;

    @Option(names = "--region", paramLabel = "ID", description = "List only those of this region.")
    private @Nullable String region;

    @Option(
            names = "--state",
            paramLabel = "STATE",
            description = "List only those in this state. Default for alerts: firing.")
    private @Nullable String state;

    @Option(
            names = "--limit",
            paramLabel = "N",
            converter = Converters.Limit.class,
            description = "List at most N. Default: " + DEFAULT_HISTORY_LIMIT + " for past work, otherwise all.")
    private @Nullable Integer limit;

    @Option(names = "--export", description = "Print YAML manifests that `apply` accepts.")
    private boolean export;

    @Mixin
    private OutputOptions output = new OutputOptions();

    private final Session session;

    public GetCommand(Session session) {
        this.session = session;
    }

    @Override
    public void run() {
        requireSupported("cluster", cluster);
        requireSupported("region", region);
        requireSupported("state", state);
        if (export && (kind.type() != ResourceKind.Type.DECLARED || !output.isTable())) {
            throw CommandException.usage("--export requires a kind that has manifests, and excludes --output");
        }
        if (id == null) {
            printList(list());
            return;
        }
        JsonNode resource = session.api().get(kind.path(id));
        if (export) {
            printManifests(List.of(resource));
        } else {
            // A single restore nests the operation, which is what the list of restores consists of.
            JsonNode row = kind == ResourceKind.RESTORE ? resource.path("operation") : resource;
            output.print(session.terminal(), resource, () -> table(List.of(row)));
        }
    }

    /** The API ignores unknown query parameters, which would make an unfiltered list look filtered. */
    private void requireSupported(String filter, @Nullable String value) {
        if (value != null && (id != null || !kind.filters().contains(filter))) {
            throw CommandException.usage(
                    "--" + filter + " does not apply to " + (id == null ? kind.plural() : "a single resource"));
        }
    }

    private List<JsonNode> list() {
        int maximum = Objects.requireNonNullElse(
                limit, kind.type() == ResourceKind.Type.HISTORY ? DEFAULT_HISTORY_LIMIT : Integer.MAX_VALUE - 1);
        ApiPath path = ApiPath.of(kind.plural())
                .with("cluster", cluster)
                .with("region", region)
                .with("state", state == null ? null : state.toUpperCase(Locale.ROOT));
        List<JsonNode> items = switch (kind) {
            case BACKUP -> listBackups();
            case OBSERVER -> session.api().get(path).valueStream().toList();
            default -> session.api().list(path, maximum + 1);
        };
        if (items.size() <= maximum) {
            return items;
        }
        session.terminal().note("Showing the first " + maximum + " " + kind.plural() + "; use --limit for more.");
        return items.subList(0, maximum);
    }

    private List<JsonNode> listBackups() {
        if (cluster == null) {
            throw CommandException.usage("--cluster is required for backups");
        }
        JsonNode status = session.api().get(ResourceKind.CLUSTER.path(cluster, "backups"));
        status.path("problems").forEach(problem -> session.terminal().note("warning: " + problem.asString()));
        return status.path("backups").valueStream().toList();
    }

    private void printList(List<JsonNode> items) {
        if (items.isEmpty() && output.isTable()) {
            session.terminal().note("No " + kind.plural() + " found.");
        } else if (export) {
            printManifests(items);
        } else {
            ObjectNode list = Json.object();
            list.putArray("items").addAll(items);
            output.print(session.terminal(), list, () -> table(items));
        }
    }

    private void printManifests(List<JsonNode> resources) {
        for (JsonNode resource : resources) {
            if (!resource.path("builtIn").asBoolean(false)) {
                session.terminal().printDocument("---\n" + Yaml.write(kind.toManifest(resource)));
            }
        }
    }

    private String table(List<JsonNode> items) {
        return Table.of(kind.columns(), items).toString();
    }
}
