package dev.holdfast.cli.status;

import dev.holdfast.cli.api.ApiPath;
import dev.holdfast.cli.output.Column;
import dev.holdfast.cli.output.Description;
import dev.holdfast.cli.output.Json;
import dev.holdfast.cli.output.OutputOptions;
import dev.holdfast.cli.output.Table;
import dev.holdfast.cli.session.Session;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import tools.jackson.databind.JsonNode;

/** Shows the store cluster. This works while the store is down. */
@Command(name = "store", description = "Show the nodes, problems and recent events of a highly available store.")
public final class StoreCommand implements Runnable {

    private static final int EVENT_COUNT = 10;

    @Mixin
    private OutputOptions output = new OutputOptions();

    private final Session session;

    public StoreCommand(Session session) {
        this.session = session;
    }

    @Override
    public void run() {
        JsonNode store = session.api().get(ApiPath.of("store"));
        output.print(session.terminal(), store, () -> render(store));
    }

    private static String render(JsonNode store) {
        if (!store.path("managed").asBoolean()) {
            return store.path("problems")
                            .valueStream()
                            .map(problem -> problem.asString() + "\n")
                            .collect(Collectors.joining())
                    + "The store is external or a single server, so Holdfast does not fail it over.";
        }
        JsonNode events = store.path("events");
        JsonNode recent = Json.object()
                .arrayNode()
                .addAll(events.valueStream()
                        .skip(Math.max(0, events.size() - EVENT_COUNT))
                        .toList());
        return String.join(
                "\n",
                Description.of(store.asObject()
                        .deepCopy()
                        .retain("recordLocation", "primary", "epoch", "phase", "blocked", "problems")),
                section(
                        "nodes",
                        "id role state upstream position/timeline LSN=position/flushed region zone",
                        store.path("nodes")),
                section("events", "TIME=at type message", recent));
    }

    private static String section(String name, String columns, JsonNode items) {
        return Description.section(name, Table.of(Column.parse(columns), items).toString());
    }
}
