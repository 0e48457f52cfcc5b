package dev.holdfast.cli.resource;

import dev.holdfast.cli.api.ApiPath;
import dev.holdfast.cli.api.RepositoryParameter;
import dev.holdfast.cli.exit.CommandException;
import dev.holdfast.cli.output.Column;
import dev.holdfast.cli.output.Json;
import dev.holdfast.cli.output.OutputOptions;
import dev.holdfast.cli.output.Table;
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
@Command(
        name = "get",
        description = "List resources, or show one. `apply` accepts the JSON and YAML output of declared kinds.")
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
            description = "List only those of this cluster. Required for backups and snapshots.")
    private @Nullable String cluster;

    @Option(
            names = "--repository",
            paramLabel = "WHICH",
            description = "List the backups or snapshots in the first (default) or second repository.")
    private @Nullable RepositoryParameter repository;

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
        if (id == null && cluster == null && (kind == ResourceKind.BACKUP || kind == ResourceKind.SNAPSHOT)) {
            throw CommandException.usage("--cluster is required for " + kind.plural());
        }
        if (repository != null && kind != ResourceKind.BACKUP && kind != ResourceKind.SNAPSHOT) {
            throw CommandException.usage("--repository applies only to backups and snapshots");
        }
        if (kind == ResourceKind.BACKUP && cluster != null) {
            printBackups(cluster);
            return;
        }
        if (id == null) {
            printList(list());
            return;
        }
        JsonNode resource = session.api().get(kind.path(id));
        // A single restore nests the operation, which is what the list of restores consists of.
        JsonNode row = kind == ResourceKind.RESTORE ? resource.path("operation") : resource;
        output.print(session.terminal(), kind.toDocument(resource), () -> table(List.of(row)));
        if (output.isTable() && resource.hasNonNull("preview")) {
            session.terminal().print("\nThe copy is served read-only at " + Json.text(resource, "preview/uri"));
        }
    }

    /** The API ignores unknown query parameters, which would make an unfiltered list look filtered. */
    private void requireSupported(String filter, @Nullable String value) {
        if (value != null && (id != null || !kind.filters().contains(filter))) {
            throw CommandException.usage(
                    "--" + filter + " does not apply to " + (id == null ? kind.plural() : "a single resource"));
        }
    }

    private int maximum() {
        return Objects.requireNonNullElse(
                limit, kind.type() == ResourceKind.Type.HISTORY ? DEFAULT_HISTORY_LIMIT : Integer.MAX_VALUE - 1);
    }

    private List<JsonNode> list() {
        ApiPath path = ApiPath.of(kind.plural())
                .with("cluster", cluster)
                .with("repository", repository)
                .with("region", region)
                .with("state", state == null ? null : state.toUpperCase(Locale.ROOT));
        return truncate(
                kind == ResourceKind.OBSERVER
                        ? session.api().get(path).valueStream().toList()
                        : session.api().list(path, maximum() + 1));
    }

    private List<JsonNode> truncate(List<JsonNode> items) {
        int maximum = maximum();
        if (items.size() <= maximum) {
            return items;
        }
        session.terminal().note("Showing the first " + maximum + " " + kind.plural() + "; use --limit for more.");
        return items.subList(0, maximum);
    }

    /** Returns the status of the repository, and prints the problems, which may be the reason why it lists nothing. */
    private ObjectNode getRepository(String clusterId) {
        ObjectNode status = session.api()
                .get(ResourceKind.CLUSTER.path(clusterId, "backups"))
                .asObject();
        status.path("problems").forEach(problem -> session.terminal().note("warning: " + problem.asString()));
        if (repository == RepositoryParameter.SECOND) {
            if (!status.hasNonNull("secondRepository")) {
                throw CommandException.usage("cluster " + clusterId + " has no second repository");
            }
            return status.get("secondRepository").asObject();
        }
        return status;
    }

    /** Also shows the recovery windows. */
    private void printBackups(String clusterId) {
        ObjectNode status = getRepository(clusterId);
        List<JsonNode> backups = truncate(status.path("backups").valueStream().toList());
        if (backups.isEmpty() && output.isTable()) {
            if (status.path("problems").isEmpty()) {
                session.terminal().note("No backups found.");
            }
            return;
        }
        status.remove("backups");
        status.putArray("items").addAll(backups);
        output.print(
                session.terminal(), status, () -> table(backups) + "\n\n" + describeWindows(status.path("windows")));
    }

    private static String describeWindows(JsonNode windows) {
        return windows.isEmpty()
                ? "There is no recovery window."
                : "Recovery windows:\n"
                        + Table.of(Column.parse("timeline from until untilLsn missingSegment"), windows);
    }

    private void printList(List<JsonNode> items) {
        if (items.isEmpty() && output.isTable()) {
            session.terminal().note("No " + kind.plural() + " found.");

        } else {
            ObjectNode list = Json.object();
            list.putArray("items").addAll(items.stream().map(kind::toDocument).toList());
            output.print(session.terminal(), list, () -> table(items));
        }
    }

    private String table(List<JsonNode> items) {
        return Table.of(kind.columns(), items).toString();
    }
}
