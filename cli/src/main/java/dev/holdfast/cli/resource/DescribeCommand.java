package dev.holdfast.cli.resource;

import dev.holdfast.cli.api.ApiPath;
import dev.holdfast.cli.exit.CommandException;
import dev.holdfast.cli.output.Column;
import dev.holdfast.cli.output.Description;
import dev.holdfast.cli.output.Json;
import dev.holdfast.cli.output.OutputOptions;
import dev.holdfast.cli.output.Table;
import dev.holdfast.cli.session.Session;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Shows a resource together with what explains its state. */
@Command(
        name = "describe",
        description = "Show a resource in detail, with its health or readiness, its backups and its recent events.")
public final class DescribeCommand implements Runnable {

    private static final int EVENT_COUNT = 10;

    @Parameters(
            index = "0",
            paramLabel = "KIND",
            completionCandidates = ResourceKind.Names.class,
            description = "Kind of resource, as for `get`.")
    private ResourceKind kind = ResourceKind.CLUSTER;

    @Parameters(index = "1", paramLabel = "ID", description = "ID of the resource.")
    private String id = "";

    @Mixin
    private OutputOptions output = new OutputOptions();

    private final Session session;

    public DescribeCommand(Session session) {
        this.session = session;
    }

    @Override
    public void run() {
        ObjectNode resource = session.api().get(kind.path(id)).asObject();
        switch (kind) {
            case CLUSTER -> {
                if (resource.at("/spec/type").asString("").equals("POSTGRESQL")) {
                    if (resource.at("/status/primary").isObject()) {
                        add(resource, "failoverReadiness", () -> subresource("readiness"));
                    } else {
                        add(resource, "bootstrap", () -> subresource("explain").path("next"));
                    }
                }
                if (resource.at("/spec/backup").isObject()) {
                    add(resource, "backups", () -> subresource("backups"));
                }
                if (resource.at("/spec/spares").isObject()) {
                    add(resource, "spares", () -> subresource("spares"));
                }
                add(resource, "events", this::recentEvents);
            }
            case NODE, REGION -> {
                add(resource, "healthDetails", () -> subresource("health"));
                add(resource, "events", this::recentEvents);
            }
            case DR_PLAN -> add(resource, "assessment", () -> subresource("readiness"));
            default -> {}
        }
        output.print(session.terminal(), resource, () -> render(resource));
    }

    /** Other services provide these sections, and the rest is still useful while one of them is down. */
    private void add(ObjectNode resource, String name, Supplier<JsonNode> section) {
        try {
            resource.set(name, section.get());
        } catch (CommandException e) {
            session.terminal().note("warning: cannot show " + name + ": " + e.getMessage());
        }
    }

    private JsonNode subresource(String name) {
        return session.api().get(kind.path(id, name));
    }

    private JsonNode recentEvents() {
        ApiPath journal = ApiPath.of("journal").with(kind.singular(), id);
        return Json.object()
                .arrayNode()
                .addAll(session.api().list(journal, EVENT_COUNT).reversed());
    }

    /** Shows long lists as tables of their main fields. */
    private String render(ObjectNode resource) {
        ObjectNode fields = resource.deepCopy().without("events");
        List<String> tables = new ArrayList<>();
        if (kind == ResourceKind.CLUSTER) {
            fields.withObjectProperty("status").remove("nodes");
            fields.withObjectProperty("spec").remove(List.of("id", "nodes"));
            fields.withObjectProperty("backups").remove(List.of("cluster", "backups"));
            if (fields.at("/backups/secondRepository") instanceof ObjectNode second) {
                second.remove(List.of("backups", "problems"));
            }
            addTable(tables, "nodes", ResourceKind.NODE.columns(), resource.at("/status/nodes"));
            fields.withObjectProperty("failoverReadiness").remove("failureDomains");
            addTable(
                    tables,
                    "failureDomains",
                    Column.parse("region zone writes dataLoss observers store summary"),
                    resource.at("/failoverReadiness/failureDomains"));
        }
        addTable(tables, "events", Column.parse("TIME=at type message"), resource.path("events"));
        tables.addFirst(Description.of(fields));
        return String.join("\n", tables);
    }

    private static void addTable(List<String> tables, String name, List<Column> columns, JsonNode items) {
        if (!items.isEmpty()) {
            tables.add(Description.section(name, Table.of(columns, items).toString()));
        }
    }
}
